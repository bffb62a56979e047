import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** Installs the packages of the services, once. */
export function installPackages() {
  const cwd = join(import.meta.dirname, 'services');
  if (existsSync(join(cwd, 'node_modules', '.package-lock.json'))) return;
  const flags = ['--ignore-scripts', '--engine-strict=false', '--no-audit', '--no-fund'];
  execFileSync('npm', ['ci', ...flags], { cwd, stdio: 'inherit' });
}
