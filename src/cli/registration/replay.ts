import type { Command } from 'commander';

import type { ReplayOptions } from '../commands/replay.ts';
import { onNextMacrotask } from '../../sim/index.ts';
import {
  jsonOption,
  originalOption,
  seedOption,
  setOption,
  strategyOption,
  swarmOption,
  parseWholeNumber,
  type SetExit,
} from './options.ts';

export function addReplay(program: Command, setExit: SetExit): void {
  program
    .command('replay')
    .description('Reproduce a run exactly, and verify its trace hash.')
    .argument('<run>', 'last, last-failed, a run folder, or a scenario')
    .addOption(seedOption())
    .addOption(setOption())
    .option('--step', 'open the interactive debugger, which steps forwards and backwards')
    .addOption(originalOption())
    .option(
      '--break <event>',
      'under node --inspect-brk, pause in your code at this event',
      parseWholeNumber,
    )
    .option('--until <event>', 'stop after this event; with --step, start there', parseWholeNumber)
    .option('--stop-at-violation', 'repeat a run that was made with this option')
    .addOption(swarmOption())
    .addOption(strategyOption())
    .option('--without <id...>', 'omit these faults, which changes the trace hash')
    .option('--expect <hash>', 'exit with code 3 unless the trace hash starts with these digits')
    .addOption(jsonOption())
    .option('-v, --verbose', 'print every check and the timeline of the run')
    .option('--no-color', 'disable colours')
    .option('--ascii', 'print only ASCII characters')
    .addHelpText(
      'after',
      `
Examples:
  $ splitbrain replay last-failed
  $ splitbrain replay default-faults --seed 17 --expect <hash>
  $ splitbrain replay default-faults --seed 17 --without f3
  $ splitbrain replay last-failed --step
  $ node --inspect-brk node_modules/splitbrain/bin/splitbrain.js replay last-failed --break 42
  $ printf 'violation\\ninspect\\nwhat-if cut\\n' | splitbrain replay showcase --step
  $ splitbrain replay showcase --until 600`,
    )
    .action(async (run: string, options: ReplayOptions) => {
      const { replay, stepThrough } = await import('../commands/replay.ts');
      setExit(
        await onNextMacrotask(() =>
          options.step === true ? stepThrough(run, options) : replay(run, options),
        ),
      );
    });
}
