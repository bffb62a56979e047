import { listScenarioFiles } from '../../src/search/index.ts';
import { selectSlice } from '../support/seeds.ts';
import { testScenarios } from './scenario-tests.ts';

const SELECTED = selectSlice(listScenarioFiles(), 12);

testScenarios((name) => SELECTED.some((scenario) => scenario.name === name));
