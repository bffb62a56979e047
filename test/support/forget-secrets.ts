// Vitest runs this before each test file. Files share a process, whose secrets would be masked in
// the output of later files.
import { forgetSecrets } from '../../src/util/secrets/mask-secrets.ts';

forgetSecrets();
