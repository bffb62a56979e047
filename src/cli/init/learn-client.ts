import { discoverClient, type Discovery } from '../../discovery/index.ts';
import { findSeedUsers, type Api, type Deployment, type Program } from '../../project/index.ts';
import { getStdoutStyle, printLines } from '../io/output.ts';
import { endProgress } from '../io/progress.ts';
import { formatDiscovery, formatJobProblem } from './discovery-report.ts';
import {
  generateDraft,
  generateSimulation,
  type SimulatedProject,
} from './generate/simulation-file.ts';

export interface ClientSources {
  /** The file that the user edits. */
  readonly file: string;
  readonly target: Pick<Program, 'name' | 'env'>;
  readonly description: Api | null;
  readonly recordings: readonly Api[];
}

/** Starts a project, learns its API, and prints the result of each operation. */
export async function learnClient(
  project: SimulatedProject,
  { file, target, description, recordings }: ClientSources,
): Promise<Discovery> {
  const { folder, files } = project.deployment;
  const home = process.cwd();
  // The paths in a simulation are relative to the working directory.
  process.chdir(folder);
  try {
    const discover = (): Promise<Discovery> =>
      discoverClient({
        file,
        service: target.name,
        apis: [...recordings, ...(description === null ? [] : [description])],
        checked: description,
        seedUsers: findSeedUsers(folder, files),
        variables: project.envFile === null ? {} : target.env,
        variableNames: Object.keys(target.env),
        hasDependencies: project.deployment.services.size + project.deployment.servers.size > 1,
        generateDraft: () => generateDraft(project),
        setDatabase: (server, database) => project.deployment.configureServer(server, { database }),
        setSafeToRepeat: (mock, routes) => {
          project.deployment.markSafeToRepeat(mock, routes);
        },
        generate: (plan, service) => generateSimulation(project, plan, service),
      });
    const { discovery, jobProblems } = await discoverWithoutFailingJobs(
      project.deployment,
      discover,
    );
    endProgress();
    printLines(jobProblems.flatMap(formatJobProblem));
    printLines(formatDiscovery(discovery, file, getStdoutStyle({}).width));
    return discovery;
  } finally {
    process.chdir(home);
  }
}

/**
 * A job is only a guess from a script's name, and some services do that work themselves. If the
 * project does not start without the job either, it stays.
 */
async function discoverWithoutFailingJobs(
  deployment: Deployment,
  discover: () => Promise<Discovery>,
): Promise<{ readonly discovery: Discovery; readonly jobProblems: readonly string[] }> {
  const services = [...deployment.services];
  const first = await discover();
  const jobProblems: string[] = [];
  let discovery = first;
  while (discovery.results.length === 0) {
    const job = /: the job (\S+) /.exec(discovery.problem!)?.[1];
    if (job === undefined || !deployment.removeJob(job)) {
      deployment.services.clear();
      for (const [name, entry] of services) deployment.services.set(name, entry);
      return { discovery: first, jobProblems: [] };
    }
    jobProblems.push(discovery.problem!);
    discovery = await discover();
  }
  return { discovery, jobProblems };
}
