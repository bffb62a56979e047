// Removes the unlisted tarballs and stale locks that a crash left behind, and starts verdaccio.
const { existsSync, readdirSync, readFileSync, rmSync } = require('node:fs');
const { join } = require('node:path');

const storage = join(__dirname, 'storage');
for (const name of existsSync(storage) ? readdirSync(storage) : []) {
  const folder = join(storage, name);
  const metadata = join(folder, 'package.json');
  if (!existsSync(metadata)) continue;
  const { versions } = JSON.parse(readFileSync(metadata, 'utf8'));
  const listed = Object.keys(versions).map((version) => `${name}-${version}.tgz`);
  for (const file of readdirSync(folder))
    if (file.endsWith('.lock') || (file.endsWith('.tgz') && !listed.includes(file)))
      rmSync(join(folder, file));
}

require('verdaccio/bin/verdaccio');
