import type { WithLevels } from '../define/history-options.ts';
import { slugify } from '../../util/index.ts';
import type { CampaignTestOptions } from './check-campaign.ts';
import type { SimTestOptions } from './sim-test.ts';
import type { SimWorld } from './sim-world.ts';
import type { Expanded } from '../define/expand-compose.ts';
import type { ParsedSpec } from '../define/program-spec.ts';
import type { ServiceNodes } from '../define/services.ts';
import type { SimulationModule } from '../define/define-simulation.ts';

/** The arguments of a `simTest` call. */
export interface DeclaredTest extends Pick<ParsedSpec, 'spec'> {
  /** The title, with a number if an earlier test of the file has the same one. */
  readonly name: string;
  readonly scenarioName: string;
  readonly options: WithLevels<Omit<Expanded<SimTestOptions>, keyof ServiceNodes>> & ServiceNodes;
  readonly body: (sim: SimWorld) => unknown;
}

/** A `simTest` call with the option `adapter`. */
export interface AdapterTest {
  readonly name: string;
  readonly body?: DeclaredTest['body'] | undefined;
  /** It calls the body, so the hooks of the test must have run. */
  createSimulation(body: AdapterTest['body']): SimulationModule;
  readonly options: CampaignTestOptions & { readonly timeoutMs: number };
}

export type AnyTest = DeclaredTest | AdapterTest;

/** The name is also used for the directory of the test's saved runs. */
const MAX_NAME_LENGTH = 60;

/**
 * Gives the tests of one file distinct names. A runner and the command line assign the same ones,
 * so a saved run finds its test.
 */
export class TestNames {
  readonly #titles = new Set<string>();
  readonly #slugs = new Set<string>();

  assign(title: string): Pick<DeclaredTest, 'name' | 'scenarioName'> {
    return {
      name: takeUnused(this.#titles, title, ' #'),
      scenarioName: takeUnused(this.#slugs, slugify(title, MAX_NAME_LENGTH) || 'test', '-'),
    };
  }
}

function takeUnused(taken: Set<string>, base: string, separator: string): string {
  let name = base;
  for (let count = 2; taken.has(name); count += 1) name = `${base}${separator}${count}`;
  taken.add(name);
  return name;
}
