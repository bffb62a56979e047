// Overview: Upgrades stored data when it is read, so that all other code sees only today's shape.
// Each format has one function, from plain data to plain data. No file is rewritten.

export { upgradeCasFail, upgradeName } from './old-names.ts';
export { upgradeScenario, upgradeStoredScenario, type OwnNames } from './scenario.ts';
