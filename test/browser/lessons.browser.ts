// lessons.long.test.ts checks the steps of every lesson, without a browser.

import { readChapters } from '../../src/cli/report/read-chapters.ts';
import { listClaims } from '../../src/search/index.ts';
import { testLessons } from './lesson-tests.ts';

/** One for each picture: replicas, load, a history, both kinds of lock, transactions and Raft. */
const IDS = [1, 52, 34, 69, 78, 91, 147];

testLessons(listClaims(readChapters()).filter(({ id }) => IDS.includes(id)));
