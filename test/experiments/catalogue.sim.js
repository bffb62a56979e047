// Every service of the catalogue, in both variants, with the two checks on.
import { catalogue } from './services/catalogue.js';

const checks = { 'requests-linearizable': true, 'requests-atomic': true };

export default Object.fromEntries(
  catalogue.flatMap(({ name, createSimulation }) => [
    [name, createSimulation(true, { checks })],
    [`${name}-fixed`, createSimulation(false, { checks })],
  ]),
);
