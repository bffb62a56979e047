import { hash } from 'node:crypto';
import { inspect } from 'node:util';

import { expect, it } from 'vitest';

import { listGenerated, listGeneratedData } from '../../../src/util/secrets/generated-text.ts';
import { addVariables, maskSecrets } from '../../../src/util/secrets/mask-secrets.ts';
import { addFileSecrets, scanData } from '../../../src/util/secrets/secret-files.ts';

it.each([
  ['a.yaml', 'passwords: [plum-otter-violin-harbour]', 'plum-otter-violin-harbour'],
  ['a.yaml', 'db:\n  webhookSecrets:\n  - one\n  # old\n  - pear-badger\nport: 1', 'pear-badger'],
  ['a.yaml', 'db: { api_keys: {partner: Summer2027!} }', 'Summer2027!'],
  ['a.yaml', 'api_keys:\r\n  email: Winter2027!\r\n', 'Winter2027!'],
  ['a.yaml', '- passphrase: >-\n    maple tundra\n    walrus\n  id: 1', 'maple tundra walrus'],
  ['a.yaml', "password: 'Doubl3d''Quote!Tail'", "Doubl3d'Quote!Tail"],
  ['a.yaml', 'data:\n  app.yaml: |\n    secret: |\n      fig-heron\n', 'fig-heron'],
  ['a.yaml', 'auth:\n  users:\n    ann: plum-otter', 'plum-otter'],
  ['a.json', '{"auth":{"users":[{"login":"hunter2hunter"}]}}', 'hunter2hunter'],
  ['a.yaml', 'base: &one plum-otter\ndb:\n  password: *one', 'plum-otter'],
  ['a.yaml', 'a: 1\n---\nbase: &all {ann: plum-otter, b: *all}\nauth:\n  <<: *all', 'plum-otter'],
  ['a.yaml', 'password: &one plum-otter', 'plum-otter'],
  ['a.json', '{"keys":["Another$ecret#Phrase"]}', 'Another$ecret#Phrase'],
  ['a.json', '{"keys":["keyboard cat asleep"]}', 'keyboard cat asleep'],
  ['a.json', '{"a":[{}],"passwords":{"b":[],"admin":"hunter-two"}}', 'hunter-two'],
  ['a.jsonl', '{"id":1}\n{"auth":{"users":{"ann":"Hunter2!Hunter"}}}', 'Hunter2!Hunter'],
  ['a.toml', 'password = """\nquiet lantern mango river"""', 'quiet lantern mango river'],
  ['a.toml', 'password = """\nquiet \\\n  lantern"""', 'quiet lantern'],
  ['a.toml', 'passwords = [\n  "one",\n  "plum=otter",\n]', 'plum=otter'],
  ['a.toml', '[api_keys]\npartner = "plum-otter"\n[db]', 'plum-otter'],
  ['a.csv', ',User,"Api Key"\r\n,"ann, b","plum,""otter"\r\n', 'plum,"otter'],
  ['a.csv', 'user;password\nann;plum-otter\n', 'plum-otter'],
  ['a.json', '[{"name": "DB_PASSWORD", "value": "plum-otter"}]', 'plum-otter'],
  ['a.properties', 'mail.password=plum\\:otter\\=5', 'plum:otter=5'],
  ['a.xml', '<password>Amp&amp;Xml&#33;Pw10</password>', 'Amp&Xml!Pw10'],
  ['a.xml', '<password><![CDATA[plum<otter]]></password>', 'plum<otter'],
  ['.netrc', 'machine idp login svc password Nautilus#Deep7', 'Nautilus#Deep7'],
  ['redis.conf', 'port 6379\nrequirepass plum-otter\n', 'plum-otter'],
  ['password.txt', 'damson toffee glacier\n', 'damson toffee glacier'],
  ['passphrase.txt', 'Rhubarb Custard Meteor', 'Rhubarb Custard Meteor'],
  ['unlock.key', 'ginger biscuit avalanche\n', 'ginger biscuit avalanche'],
])('finds the secret in %s: %j', (file, text, secret) => {
  expect(scanData(file, text)).toContain(secret);
});

it.each([
  ['a.yaml', 'auth:\n  issuer: https://id.test/shop\n  ttl: 15m\n  alg: RS256'],
  ['a.yaml', 'auth:\n  roles: [admin, read-only]\n  scope: read write admin\n  type: Auth0Login'],
  ['a.yaml', 'keys:\n  - order-17\n  - USER#123\nroutingKeys:\n  - order.created'],
  ['a.yaml', 'secrets:\n  smtp:\n    file: ./secrets/smtp\nhosts:\n  - shop-db'],
  ['a.json', '{"authOptions":{"audience":"shop-admin"},"keys":{"open":"orders:pending"}}'],
  ['a.json', '{"tokens":[{"state":"not-used"}],"passwords":[],"hosts":["shop-db"]}'],
  ['password-reset.txt', 'follow this link'],
  ['a.csv', 'key,token_ttl\nitem-17,one-hour\n'],
  ['auth.yaml', 'mode: basic-login'],
])('keeps the settings in %s: %j', (file, text) => {
  expect(scanData(file, text)).toEqual([]);
});

it.each(['{"a":', '[', 'a: {', '- '])('survives a file that nests %j deeply', (opening) => {
  expect(() => scanData('a', `${opening.repeat(5_000)}secrets: [a]`)).not.toThrow();
});

it.each(['base64', 'base64url', 'hex'] as const)('masks the bytes of a key in %s', (encoding) => {
  const key = hash('sha256', encoding, 'buffer');
  addVariables([['AES_KEY', key.toString(encoding)]]);
  expect(maskSecrets(`${inspect(key)} ${JSON.stringify([...key])} ${key.toString('hex')}`)).toBe(
    '<Buffer ***> [***] ***',
  );
});

it('masks the decoded values of a Kubernetes Secret', () => {
  const data = `db-password: ${btoa('Kube!Made#Up\n')}\n  url: ${btoa('mysql://app:made-up-pw@db')}`;
  addFileSecrets('secret.yaml', Buffer.from(`kind: Secret\ndata:\n  ${data}`));
  expect(maskSecrets('rejected Kube!Made#Up and made-up-pw')).toBe('rejected *** and ***');
});

it('masks long numbers, and the code of a column that happens to have no digit', () => {
  const codes = [
    'not-redeemed',
    'MADEUPABCDEF',
    ...Array.from({ length: 5 }, (_, index) => `MADEUP${index}BCDEF`),
  ];
  addFileSecrets(
    'a.csv',
    Buffer.from(`code\n${codes.join('\n')}\n1007253881513798\n1799999999999`),
  );
  expect(maskSecrets('MADEUPABCDEF 1007253881513798 1799999999999 not-redeemed')).toBe(
    '*** *** 1799999999999 not-redeemed',
  );
});

it('masks the value of a header that is an argument', () => {
  addVariables([['HEADER', 'X-Api-Key: fig-heron']]);
  expect(maskSecrets('X-Api-Key: fig-heron')).toBe('X-Api-Key: ***');
});

it.for(['base64', 'base64url'])('misses at most 1 in 1,000 keys of 128 bits in %s', (encoding) => {
  const keys = Array.from({ length: 5_000 }, (_, index) => hash('md5', `${index}`, encoding));
  expect(keys.filter((key) => !listGenerated(key).includes(key)).length).toBeLessThanOrEqual(5);
  expect(listGenerated('getConstructorName handshakeTimeout src/Models/UserRepo')).toEqual([]);
  expect(listGenerated('MADEU-PMADE-UPMAD-EUPMA x-amz-meta-requestId')).toHaveLength(1);
});

it('finds keys of lowercase letters, but not joined words', () => {
  const toLetters = (bytes) =>
    String.fromCharCode(...bytes.subarray(0, 24).map((one) => 97 + (one % 26)));
  const keys = Array.from({ length: 300 }, (_, index) =>
    toLetters(hash('sha256', `${index}`, 'buffer')),
  );
  expect(listGeneratedData(keys.join('\n'))).toHaveLength(keys.length);
  expect(keys.filter((key) => listGenerated(key).length === 0).length).toBeLessThan(15);
  expect(listGenerated('postgresqlreplica healthcheckinterval')).toEqual([]);
});
