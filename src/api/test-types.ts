// The types that the main entry point and that of every test runner export.
export type {
  AdapterTestOptions,
  CampaignTest,
  CampaignTestOptions,
  ConnectionChoice,
  ConnectionRoute,
  FaultPlan,
  Happening,
  NodeSource,
  SimTest,
  SimTestOptions,
  SimWorld,
} from '../services/testing/index.ts';
