import { afterEach, beforeEach, expect, it, vi } from 'vitest';

import { captureOutput, printStderr } from '../../src/cli/io/output.ts';
import { endProgress, ProgressPrinter, type ProgressMode } from '../../src/cli/io/progress.ts';
import { reportPhase, runPhase } from '../../src/util/phases.ts';

const ERASE_ONE = '\r\u001b[J';
const ERASE_TWO = '\r\u001b[1A\u001b[J';
const { isTTY } = process.stderr;

beforeEach(() => {
  reportPhase(null);
  process.stderr.isTTY = true;
  vi.stubEnv('CI', undefined);
  vi.stubEnv('SPLITBRAIN_PROGRESS', undefined);
});
afterEach(() => {
  process.stderr.isTTY = isTTY;
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

async function capture(mode: ProgressMode, work: (printer: ProgressPrinter) => void) {
  const { stderr } = await captureOutput(() => {
    work(new ProgressPrinter(mode, false));
    endProgress();
    return 0;
  });
  return stderr;
}

it('a terminal shows the phase below the status, and other output erases both', async () => {
  const stderr = await capture('auto', (printer) => {
    printer.show('run 1 of 2');
    reportPhase('starting api');
    printStderr('note');
  });
  expect(stderr).toBe(`run 1 of 2${ERASE_ONE}run 1 of 2\nstarting api...${ERASE_TWO}note\n`);
});

it('a nested phase returns to the one that it interrupted', async () => {
  const stderr = await capture('auto', () => {
    runPhase('outer', () => {
      reportPhase('starting');
      runPhase('compiling', () => undefined);
      reportPhase(null);
    });
  });
  const phases = ['outer', 'starting', 'compiling', 'starting', 'outer'];
  expect(stderr).toBe(phases.map((phase) => `${phase}...${ERASE_ONE}`).join(''));
});

it('a log gets the status at growing intervals', async () => {
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const stderr = await capture('line', (printer) => {
    for (let seconds = 0; seconds < 100; seconds += 1) {
      now.mockReturnValue(seconds * 1_000);
      printer.show(String(seconds));
    }
  });
  expect(stderr.trim().split('\n')).toEqual(['2', '6', '14', '30', '60', '90']);
});

it('a status that is wider than the terminal ends after a whole word', async () => {
  const start = `${'x'.repeat(90)} 372`;
  const stderr = await capture('auto', (printer) => {
    printer.show(`${start} unknown`);
  });
  expect(stderr).toBe(`${start} ...${ERASE_ONE}`);
});
