import { readChapters } from '../../src/cli/report/read-chapters.ts';
import { listClaims } from '../../src/search/index.ts';
import { testLessons } from './lesson-tests.ts';

testLessons(listClaims(readChapters()));
