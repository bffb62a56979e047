import { MAIN_PROJECTS, OTHER_PROJECTS, testFirstTest } from './first-test.ts';

testFirstTest(MAIN_PROJECTS, OTHER_PROJECTS);
