import { readChapters } from '../../src/cli/report/read-chapters.ts';
import { listClaims } from '../../src/search/index.ts';
import { selectSlice } from '../support/seeds.ts';
import { testLessons } from './lesson-tests.ts';

testLessons(selectSlice(listClaims(readChapters()), 8));
