import { expect, test } from 'vitest';

import { describeDifference } from '../../../src/services/experiments/describe-difference.ts';
import {
  findLinks,
  followLinks,
  listResponseValues,
} from '../../../src/services/experiments/links.ts';
import { listLocations, omitLocations } from '../../../src/services/experiments/locations.ts';
import { parseRequest } from '../../../src/services/experiments/request-text.ts';

const respond = (body: unknown) => ({
  response: {
    headers: {},
    chunks: [Buffer.from(JSON.stringify(body))],
    isComplete: true,
    length: 1,
  },
});

function record(...requests: [client: number, line: string, body: string, response: unknown][]) {
  return requests.map(([from, line, body, response], index) => {
    const bytes = Buffer.from(`${line} HTTP/1.1\r\ncontent-length: ${body.length}\r\n\r\n${body}`);
    const call = {
      from,
      http: respond(response),
      sent: { event: 2 * index },
      received: { event: 2 * index + 1 },
    };
    return { ...parseRequest(bytes), bytes, call, isWrite: line.startsWith('POST') };
  });
}

test('a request follows the new ids of the response that it depends on', () => {
  const requests = record(
    [1, 'POST /documents', '{}', { id: 1, signers: [2, 3], token: 'secret-42' }],
    [1, 'POST /signers/3/sign?key=secret-42', '{"documentId":1,"pages":1}', {}],
  );
  const values = listResponseValues(respond({ id: 10, signers: [20, 21], token: 'secret-7' }));
  const links = findLinks(requests)[1];
  expect(String(followLinks(requests[1].bytes, links, requests[0].call, values))).toBe(
    'POST /signers/21/sign?key=secret-7 HTTP/1.1\r\ncontent-length: 27\r\n\r\n{"documentId":10,"pages":1}',
  );
});

test('a small number that two clients use is a constant', () => {
  const requests = record(
    [1, 'POST /orders', '{}', { id: 1 }],
    [1, 'GET /products/1', '', {}],
    [2, 'GET /products/1', '', {}],
  );
  expect(findLinks(requests)).toEqual([[], [], []]);
});

const members = (ada: string, bob: string) => ({
  data: [
    { name: 'ada', role: ada, team: 'a' },
    { name: 'bob', role: bob, team: 'a' },
  ],
});

test('a difference names only the items and fields that differ', () => {
  expect(describeDifference([members('x', 'x'), members('x', 'y'), members('y', 'x')])).toEqual([
    'ada.role: "x", bob.role: "x"',
    'bob.role: "y"',
    'ada.role: "y"',
  ]);
});

test.for([
  [
    'reads',
    'GET /teams/7?page=1 on api2',
    members('x', 'x'),
    members('x', 'y'),
    'data.role in GET /teams/*',
  ],
  ['stored', 'cache', [{ key: 'seen:7', value: 1 }], [], 'seen:* in cache'],
  ['effects', 'mailer', [{ to: 'ada' }], [], 'mailer'],
])(
  'accepting the location of a difference in %s removes it',
  ([part, place, ours, theirs, location]) => {
    expect(listLocations(place, ours, theirs, part)).toEqual([location]);
    const omit = (value: unknown, accepted: string) =>
      omitLocations({ [place]: value }, [accepted]);
    expect(omit(ours, location)).toEqual(omit(theirs, location));
    expect(omit(ours, `other ${location}`)).toEqual({ [place]: ours });
  },
);
