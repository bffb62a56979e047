// The child process of `runSelfTest`. If the self-test fails, it prints why and exits with 1.

import { skipSelfTest, type ServiceProcess } from '../../services/runtime/index.ts';
import { programPath } from '../../util/index.ts';
import { simulateAsync } from '../../services/index.ts';

const entry = programPath('self-test');

/** Returns why the service failed, or null. */
async function findFailure(): Promise<string | null> {
  let service: ServiceProcess | undefined;
  const readStep = (): string => service?.process.env['SELF_TEST_STEP'] ?? 'startup';
  try {
    // Loading the runtime can fail, too.
    const { getMachines: getMachines, startServiceProcess: startServiceProcess } =
      await import('../../services/runtime/processes.ts');
    const { failures } = await simulateAsync({
      seed: 'self-test',
      duration: '5s',
      nodes: {
        'self-test': (env) => (service = startServiceProcess(getMachines(env), env, { entry })),
      },
    });
    for (const { error } of failures) throw error;
    return readStep() === 'done' ? null : `${readStep()}: it never completed`;
  } catch (error) {
    return `${readStep()}: ${String(error).split('\n')[0]!}`;
  }
}

skipSelfTest();
void findFailure().then((failure) => {
  if (failure === null) return;
  process.stdout.write(failure);
  process.exitCode = 1;
});
