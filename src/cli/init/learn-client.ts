import { relative, sep } from 'node:path';

import { discoverClient, type Discovery } from '../../services/discovery/index.ts';
import {
  Code,
  findSeedUsers,
  type Api,
  type Deployment,
  type Program,
  type RecordedApi,
} from '../../services/project/index.ts';
import { getStdoutStyle, printLines } from '../io/output.ts';
import { endProgress } from '../io/progress.ts';
import type { EditedFile } from './blocker-report.ts';
import { formatDiscovery, formatSuccessRules } from './discovery-report.ts';
import { generateEmptyPart, generatePart } from './generate/learned-part.ts';
import { generateSimulation } from './generate/simulation-file.ts';
import { findSimulationCall, SimulationText, type PartCode } from './simulation-text.ts';

export interface SimulatedProject {
  readonly name: string;
  /** The findings in the project's files. They describe the system unless the user has edited the simulation. */
  readonly deployment: Deployment;
  readonly target: Pick<Program, 'name' | 'env' | 'envFile'>;
  readonly edited: SimulationText | null;
}

export interface ClientSources {
  readonly file: EditedFile;
  readonly description: Api | null;
  readonly recordings: readonly RecordedApi[];
}

export interface LearnedClient {
  readonly discovery: Discovery;
  readonly part: PartCode;
  /** By service, the source of the proposed `succeeded` function. */
  readonly successRules: ReadonlyMap<string, string>;
}

/** Starts a project, learns its API, and prints the result of each operation. */
export async function learnClient(
  project: SimulatedProject,
  { file, description, recordings }: ClientSources,
): Promise<LearnedClient> {
  const { deployment, target, edited } = project;
  const getText = (): SimulationText =>
    edited ?? new SimulationText(file.name, generateSimulation(project.name, deployment));
  const style = {
    name: getText().partName,
    index: getText().keptCount,
    folder: deployment.folder,
    envFile: target.envFile,
  };
  const local = recordings.map((one) => ({
    ...one,
    file: relative(deployment.folder, one.file).replaceAll(sep, '/'),
  }));
  const successRules = new Map<string, string>();
  const home = process.cwd();
  // The paths in a simulation are relative to the working directory.
  process.chdir(deployment.folder);
  try {
    const discover = (): Promise<Discovery> =>
      discoverClient({
        file: file.name,
        service: target.name,
        recordings: local,
        apis: description === null ? [] : [description],
        checked: description,
        seedUsers: findSeedUsers(deployment.folder, deployment.files),
        variables: target.envFile === null ? {} : target.env,
        variableNames: Object.keys(target.env),
        hasDependencies: deployment.services.size + deployment.servers.size > 1,
        generateDraft() {
          const text = getText().withPart(generateEmptyPart(style.name), {});
          return { text, callAt: findSimulationCall(text)! };
        },
        setDatabase: (server, database) =>
          edited === null && deployment.configureServer(server, { database }),
        setSafeToRepeat: (mock, routes) => {
          deployment.markSafeToRepeat(mock, routes);
        },
        setSuccessRule(service, source) {
          successRules.set(service, source);
          if (edited === null) deployment.configure(service, { succeeded: new Code(source) });
          return edited === null;
        },
        generate: (plan, service) => getText().withPart(generatePart(style, plan, service), {}),
      });
    const services = [...deployment.services];
    const { discovery, jobProblems } = await discoverWithoutFailingJobs(
      (job) => edited === null && deployment.removeJob(job),
      discover,
    );
    // The services may need the jobs, if they do not start without them either.
    if (jobProblems.length > 0 && discovery.blocker?.kind === 'start') {
      deployment.services.clear();
      for (const [name, entry] of services) deployment.services.set(name, entry);
    }
    endProgress();
    printLines(formatDiscovery(discovery, jobProblems, file, getStdoutStyle({}).width));
    printLines(formatSuccessRules(successRules, file, edited === null));
    return {
      discovery,
      successRules,
      part: generatePart(style, discovery.plan, discovery.exploration.target),
    };
  } finally {
    process.chdir(home);
  }
}

/** A job is only a guess from a script's name, and some services do that work themselves. */
async function discoverWithoutFailingJobs(
  removeJob: (name: string) => boolean,
  discover: () => Promise<Discovery>,
): Promise<{ readonly discovery: Discovery; readonly jobProblems: readonly string[] }> {
  const jobProblems: string[] = [];
  for (;;) {
    const discovery = await discover();
    const job = discovery.blocker?.kind === 'start' ? discovery.blocker.job : undefined;
    if (job === undefined || !removeJob(job.name)) return { discovery, jobProblems };
    jobProblems.push(job.problem);
  }
}
