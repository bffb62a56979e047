import { createCampaignTest } from './campaign-test.ts';
import type { RegisterTest } from './runner.ts';
import { createSimTest } from './sim-test.ts';
import { campaignFailure, seedFailure, type RerunTest } from './test-failure.ts';
import { AmbientGuard } from '../sim/guard/guard.ts';

// Every way into the library comes through here, and people's files that are loaded after it take out guarded functions.
AmbientGuard.prepare();

/** What a test runner is to splitbrain: how a test is registered, and how one is run again by hand. */
export interface RunnerFace {
  readonly register: RegisterTest;
  readonly rerun: RerunTest;
}

/** `simTest` for any runner: `simTestWith({ register: (name, body, timeout) => test(name, { timeout }, body), rerun })`. */
export function simTestWith(face: RunnerFace): ReturnType<typeof createSimTest> {
  return createSimTest(face.register, (failed) => seedFailure(failed, face.rerun), process.env);
}

/** `campaign` for any runner. */
export function campaignWith(face: RunnerFace): ReturnType<typeof createCampaignTest> {
  return createCampaignTest(
    face.register,
    (failed) => campaignFailure(failed, face.rerun),
    process.env,
  );
}

export type { CampaignTestOptions } from './campaign-test.ts';
export type { SimTestOptions } from './sim-test.ts';
export type { FaultPlan, Happening, SimWorld } from './sim-world.ts';
export type { NodeSource } from '../scenario/compile/node-source.ts';
