import { StepError, type Stepper } from './stepper.ts';
import { formatTable } from '../../util/text/table.ts';

/** A debugger command. */
interface StepCommand {
  readonly names: readonly string[];
  readonly usage: string;
  readonly about: string;
  readonly run: (stepper: Stepper, args: readonly string[]) => Iterable<string>;
}

const COMMANDS: readonly StepCommand[] = [
  {
    names: ['step', 's'],
    usage: 'step [N]',
    about: 'go forward one event, or N events',
    run: (stepper, [count]) => stepper.step(countOf(count, 1)),
  },
  {
    names: ['back', 'b'],
    usage: 'back [N]',
    about: 'go back one event, or N events',
    run: (stepper, [count]) => stepper.back(countOf(count, 1)),
  },
  {
    names: ['node', 'n'],
    usage: 'node NAME',
    about: "go to the node's next event",
    run: (stepper, [name]) => stepper.node(required(name, 'expected a node name')),
  },
  {
    names: ['fault', 'f'],
    usage: 'fault',
    about: 'go to the next start or end of a fault',
    run: (stepper) => stepper.fault(),
  },
  {
    names: ['state', 't'],
    usage: 'state [NODE]',
    about: 'go to the next role change of a server',
    run: (stepper, [name]) => stepper.state(name),
  },
  {
    names: ['op', 'o'],
    usage: 'op N',
    about: 'go to the next event of operation #N',
    run: (stepper, [number]) => stepper.operation(required(number, 'expected an operation number')),
  },
  {
    names: ['violation', 'v'],
    usage: 'violation',
    about: 'go to the violation',
    run: (stepper) => stepper.violation(),
  },
  {
    names: ['goto', 'g'],
    usage: 'goto PLACE',
    about: 'go to an event number, "violation", #N or a fault ID; 0 is the start',
    run: (stepper, [place]) =>
      stepper.goto(required(place, 'expected an event number, "violation", #N or a fault ID')),
  },
  {
    names: ['inspect', 'i'],
    usage: 'inspect [NODE] [full]',
    about: "show what this event changed in a node, or the node's full state",
    run: (stepper, args) =>
      stepper.inspect(
        args.find((arg) => arg !== 'full'),
        args.includes('full'),
      ),
  },
  {
    names: ['why', 'w'],
    usage: 'why [PLACE]',
    about: 'show the causes, back to the nearest fault or client operation',
    run: (stepper, [place]) => stepper.why(place),
  },
  {
    names: ['list', 'l'],
    usage: 'list [N]',
    about: 'show N events before and after this one',
    run: (stepper, [count]) => stepper.around(countOf(count, 5)),
  },
  {
    names: ['what-if', 'x'],
    usage: 'what-if FAULT...',
    about: 'switch to the run without these faults',
    run: (stepper, faults) => stepper.whatIf(faults),
  },
  {
    names: ['undo', 'u'],
    usage: 'undo',
    about: 'return to the run before the last what-if',
    run: (stepper) => stepper.undo(),
  },
  {
    names: ['faults'],
    usage: 'faults',
    about: 'list the faults of the run',
    run: (stepper) => stepper.faults(),
  },
  {
    names: ['ops'],
    usage: 'ops',
    about: 'list the client operations of the run',
    run: (stepper) => stepper.operations(),
  },
  {
    names: ['help', 'h', '?'],
    usage: 'help',
    about: 'show this list',
    run: helpLines,
  },
];

/** The command names, for tab completion. */
export const COMMAND_NAMES: readonly string[] = [...COMMANDS.map(({ names }) => names[0]!), 'quit'];

/**
 * Executes one input line.
 * @throws StepError if the command is invalid, or PlaceError if its target does not exist.
 */
export function runLine(stepper: Stepper, line: string): Iterable<string> {
  const [word = '', ...args] = line.trim().split(/\s+/);
  const command = COMMANDS.find(({ names }) => names.includes(word));
  if (command === undefined)
    throw new StepError(`unknown command "${word}". The commands are ${COMMAND_NAMES.join(', ')}`);
  return command.run(stepper, args);
}

function* helpLines(): Generator<string> {
  const rows = COMMANDS.map(({ usage, about, names }) => [names[1] ?? '', usage, about]);
  rows.push(['q', 'quit', 'exit; an empty line repeats the last command']);
  yield* formatTable(rows, { indent: 2 });
}

function countOf(text: string | undefined, otherwise: number): number {
  if (text === undefined) return otherwise;
  const count = Number(text);
  if (!Number.isSafeInteger(count) || count < 1)
    throw new StepError(`"${text}": expected a whole number of 1 or more`);
  return count;
}

function required(text: string | undefined, question: string): string {
  if (text === undefined) throw new StepError(question);
  return text;
}
