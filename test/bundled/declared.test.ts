import { it } from 'vitest';

import { BUNDLED, expectDeclared, isLong } from './bundled.ts';

it.each(BUNDLED.filter((name) => !isLong(name)))('%s has its expected verdicts', expectDeclared);
