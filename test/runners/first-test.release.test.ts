import { OTHER_PROJECTS, testFirstTest } from './first-test.ts';

testFirstTest(OTHER_PROJECTS);
