import { listUserFrames, type World } from '../../scenario/index.ts';
import { Segment, type SimulationObserver } from '../../sim/index.ts';
import { isInternalFrame, parseFramePlace } from '../../util/index.ts';
import { toRelativeFrame } from '../text/property-text.ts';
import { MAX_PAST_EVENTS, type CodeAct } from './causal-past.ts';

/** A line and its caller. */
const MAX_LINES = 2;
/** The simulator's own frames lie above those of the node. */
const STACK_FRAMES = 20;

/** Returns an observer that also adds what the user's code does to `acts`, with its lines. */
export function recordCode(
  { simulation, scenario }: World,
  inner: SimulationObserver,
  acts: CodeAct[],
): SimulationObserver {
  const { trace } = simulation;
  const isAdapter = scenario.subject.isOpaque === true;
  const findLines = (): readonly string[] =>
    isAdapter ? (simulation.lineFinder?.findLines() ?? []) : readStack();
  // The suite and the kernel also act on their own, long after any line of the user.
  const findCaller = (): readonly string[] => simulation.lineFinder?.readStack() ?? [];
  const add = (node: number, act: CodeAct['act'], find = findLines): void => {
    if (trace.events > MAX_PAST_EVENTS) return;
    const lines = [...new Set(find())].slice(0, MAX_LINES);
    const isIndirect = act.kind === 'write' && findCaller().length === 0;
    acts.push({ row: trace.rows - 1, node, act, lines, isIndirect });
  };
  const noLines = (): string[] => [];
  const returns = new Map<number, { readonly event: number; readonly lines: readonly string[] }>();
  return {
    ...inner,
    onSend: (from, to, message) => {
      inner.onSend?.(from, to, message);
      if (message instanceof Segment) return;
      // The suite sends requests and replies itself. A reply has the line that returned its result.
      if (!isAdapter || !('attempt' in message)) {
        add(from, { kind: 'send' });
        return;
      }
      const returned = returns.get(from);
      const isReply = returned?.event === trace.events && message.type.endsWith('Reply');
      if (isReply) returns.delete(from);
      add(from, { kind: 'send' }, isReply ? () => returned.lines : findCaller);
    },
    onReturn: (node, lines) => {
      // If several results are waiting for their replies, no line is certain.
      const isAlone = returns.get(node)?.event !== trace.events;
      returns.set(node, { event: trace.events, lines: isAlone ? lines : [] });
    },
    onAct: (node, act) => {
      inner.onAct?.(node, act);
      if (act.kind === 'told') add(node, act, findCaller);
      else if (!isAdapter && 'file' in act && act.kind !== 'sync')
        add(node, {
          kind: 'change',
          change: act.kind,
          file: act.file,
          brief: '',
          bytes: undefined,
        });
    },
    ...(isAdapter && {
      onFileAct: (node, act) => {
        const isWrite = act.kind === 'call' || (act.kind === 'change' && act.change !== 'sync');
        add(node, act, isWrite ? findLines : noLines);
      },
      onSocketAct: (node, act) => {
        add(node, act, act.kind === 'write' ? findLines : noLines);
      },
    }),
  };
}

function readStack(): string[] {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = STACK_FRAMES;
  const error = new Error();
  Error.stackTraceLimit = stackTraceLimit;
  return listUserFrames(error)
    .filter((frame) => !/node:|node_modules/.test(frame) && !isInternalFrame(frame))
    .flatMap((frame) => parseFramePlace(toRelativeFrame(frame)) ?? [])
    .map(({ file, line }) => `${file.replace(/\?.*/, '')}:${line}`);
}
