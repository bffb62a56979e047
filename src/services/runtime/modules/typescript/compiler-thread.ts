// The thread in which the compiler process compiles. It posts a `Compilation` for each cache path.

import { statSync } from 'node:fs';
import { parentPort, workerData } from 'node:worker_threads';

import {
  type Compilation,
  covers,
  fingerprintInputs,
  groupJobs,
  hashText,
  isUpToDate,
  readCache,
} from './compile-cache.ts';
import type { CompileJob, CompilerThreadData, Emitted, Project } from './compile-job.ts';
import { emitWithEsbuild, emitWithSwc } from './emit-isolated.ts';
import { emitWithApi, emitWithCommand } from './emit-typescript.ts';
import { readSources } from './project-sources.ts';
import { writeCacheFile } from '../../../../util/index.ts';

const { request, temporaryFolder } = workerData as CompilerThreadData;
const startMs = Date.now();

function emit(project: Project, sources: ReadonlyMap<string, string>): Emitted {
  const { name, version } = project.compiler;
  if (name === 'esbuild') return emitWithEsbuild(project, sources);
  if (name === '@swc/core') return emitWithSwc(project, sources);
  if (Number.parseInt(version) >= 7) return emitWithCommand(project, sources, temporaryFolder);
  return emitWithApi(project, sources);
}

function compile(
  jobs: readonly CompileJob[],
  cachePath: string,
  includesNeighbors: boolean,
): Compilation {
  const { project } = jobs[0]!;
  const cached = readCache(project);
  if (cached !== null && covers(cached, jobs) && isUpToDate(cached)) return cached;
  const sources = readSources({ jobs, includesNeighbors }, Object.keys(cached?.files ?? {}));
  const { outputs, inputs } = emit(project, sources);
  const files = [...outputs].map(
    ([path, output]) => [path, { hash: hashText(sources.get(path)!), output }] as const,
  );
  const compilation = { inputs: fingerprintInputs(inputs), files: Object.fromEntries(files) };
  try {
    // The fingerprint of a file that was saved in the meantime would not match the output.
    const savedMs = inputs.map((input) => statSync(input).mtimeMs);
    if (savedMs.some((timeMs) => timeMs > startMs && timeMs <= Date.now())) return compilation;
    writeCacheFile(cachePath, () => Buffer.from(JSON.stringify(compilation)));
  } catch {
    // An input was removed in the meantime.
  }
  return compilation;
}

const compiled = [...groupJobs(request.jobs)].map(([path, jobs]) => [
  path,
  compile(jobs, path, request.includesNeighbors),
]);
parentPort!.postMessage(JSON.stringify(Object.fromEntries(compiled)));
