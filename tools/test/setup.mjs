// `npm run setup`: installs the packages that the long tests need, unless they are installed.
import { execSync } from 'node:child_process';
import { join } from 'node:path';

import { isInstalled } from './installed-packages.mjs';

const FLAGS_BY_FOLDER = {
  site: '--ignore-scripts',
  'test/conformance': '',
  'test/browser': '',
  'test/runners': '--engine-strict=false',
  'test/specs': '--ignore-scripts',
  'test/packages': '--ignore-scripts --engine-strict=false',
};

const root = join(import.meta.dirname, '../..');
for (const [folder, flags] of Object.entries(FLAGS_BY_FOLDER))
  if (!isInstalled(join(root, folder)))
    execSync(`npm ci --prefix ${folder} ${flags}`, { cwd: root, stdio: 'inherit' });
