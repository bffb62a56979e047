import { it } from 'vitest';

import { BUNDLED, expectDeclared, isLong } from './bundled.ts';

it.each(BUNDLED.filter(isLong))('%s has its expected verdicts', expectDeclared);
