// Runs unmodified verdaccio 6.8.0, an npm registry. If it is killed during a publish, it keeps the
// tarball without listing the version, which can then never be published again. Reported as
// https://github.com/verdaccio/verdaccio/issues/1768 and 1964.
import { simulation } from 'splitbrain';

const archiveOf = (version) => `hello-${version}.tgz`;

/** The request body that `npm publish` sends. */
const publication = (version) => ({
  _id: 'hello',
  name: 'hello',
  'dist-tags': { latest: version },
  versions: {
    [version]: {
      name: 'hello',
      version,
      dist: { tarball: `http://registry:4873/hello/-/${archiveOf(version)}` },
    },
  },
  _attachments: {
    [archiveOf(version)]: {
      content_type: 'application/octet-stream',
      data: Buffer.from('archive').toString('base64'),
      length: 7,
    },
  },
});

const registryWith = (name, entry) =>
  simulation({
    name,
    services: {
      registry: {
        entry: new URL(entry, import.meta.url),
        argv: [
          '--listen',
          '0.0.0.0:4873',
          '--config',
          new URL('verdaccio/config.yaml', import.meta.url).pathname,
        ],
      },
    },
    /** Publishes successive versions, retrying each until the registry lists it. */
    async client({ http, wait }) {
      for (let patch = 0; ; patch += 1) {
        const version = `1.0.${patch}`;
        for (let refusals = 0; ; await wait('200ms')) {
          const answer = await http
            .put('registry', '/hello', publication(version))
            .catch(() => null);
          if (answer === null) continue;
          if (answer.status === 201) break;
          const listed = await http.get('registry', '/hello').catch(() => null);
          if (listed === null) continue;
          if (version in (listed.body.versions ?? {})) break;
          refusals += 1;
          if (refusals === 3)
            throw new Error(
              `${version} is not listed, but publishing it is rejected: ${answer.body.error}`,
            );
        }
        await wait('100ms');
      }
    },
    faults: 'default',
    duration: '3s',
  });

export const verdaccio = registryWith('verdaccio', './node_modules/verdaccio/bin/verdaccio');
export const cleaned = registryWith('verdaccio-cleaned', './verdaccio/clean-start.cjs');
