// Overview: Upgrades stored data when it is read, so that all other code sees only today's shape.
// Each format has one function, from plain data to plain data. No file is rewritten.

export { CAMPAIGN_FORMAT, upgradeCampaignState, type CurrentCampaign } from './campaign-state.ts';
export { CORPUS_FORMAT, upgradeCorpusEntry, upgradeCorpusScenario } from './corpus-entry.ts';
export { FUZZ_FORMAT, upgradeFuzzResult } from './fuzz-result.ts';
export { LINK_FORMAT, upgradeLink } from './link.ts';
export { MUTANTS_FORMAT, upgradeMutantsLine } from './mutants-state.ts';
export { isRemovedStrategy, upgradeCasFail, upgradeName } from './old-names.ts';
export { upgradeOrigin } from './origin.ts';
export { RUN_FORMAT, upgradeRunRecord, upgradeSchedule } from './run-folder.ts';
export { upgradeScenario, type OwnNames } from './scenario.ts';
export { FormatError } from './version.ts';
export type { Weakenings } from './implied-weakenings.ts';
