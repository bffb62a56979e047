import type { NodeProgram } from '../../sim/engine/env.ts';
import type { LaneReader, LaneState } from './lane.ts';
import type { ServerView } from './protocol.ts';

/** How running programs of one class are told: to selectors, in lines of text and in pictures. */
export interface ProgramView<Program> {
  /** The state as a report draws and lists it. */
  readonly lane: (program: Program, nameOf: (node: number) => string) => LaneState;
  /** What selectors and triggers call it; absent: as its lane does. */
  readonly role?: string | ((program: Program) => string);
  /** Among several that claim a role, the highest rank is meant; absent: 0. */
  readonly rank?: (program: Program) => number;
  /** One line of state; scenario files compare its beginning (`require: states`). Absent: role and label of its lane. */
  readonly line?: (program: Program) => string;
}

type ProgramClass<Program> = abstract new (...parameters: never[]) => Program;

/** A class with how its programs are told. */
export interface ToldClass {
  readonly of: ProgramClass<NodeProgram>;
  readonly view: ProgramView<NodeProgram>;
}

export function told<Program extends NodeProgram>(
  of: ProgramClass<Program>,
  view: ProgramView<Program>,
): ToldClass {
  // Only instances of the class are handed to its view.
  return { of, view: view as ProgramView<NodeProgram> };
}

/** What a protocol registers for its programs, whatever their class; the first class that fits a program tells it. */
export function tellPrograms(classes: readonly ToldClass[]): {
  readonly view: ServerView;
  readonly lane: () => LaneReader;
} {
  const find = (program: NodeProgram): ProgramView<NodeProgram> | undefined =>
    classes.find(({ of }) => program instanceof of)?.view;
  const viewOf = (program: NodeProgram): ProgramView<NodeProgram> => {
    const view = find(program);
    if (view === undefined) throw new TypeError('not a program of this protocol');
    return view;
  };
  return {
    view: {
      role: (program) => {
        const { role, lane } = viewOf(program);
        if (role === undefined) return lane(program, String).role;
        return typeof role === 'string' ? role : role(program);
      },
      rank: (program) => viewOf(program).rank?.(program) ?? 0,
      describe: (program) => {
        const { line, lane } = viewOf(program);
        if (line !== undefined) return line(program);
        const { role, label } = lane(program, String);
        return `${role} ${label}`.trim();
      },
    },
    lane: () => (program, nameOf) => find(program)?.lane(program, nameOf) ?? null,
  };
}
