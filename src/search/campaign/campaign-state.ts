import { statSync } from 'node:fs';

import type { HostInput } from '../../sim/index.ts';
import { OutputLog, readTextFile } from '../../util/index.ts';
import {
  FormatError,
  upgradeCampaignState,
  type CAMPAIGN_FORMAT,
  type CurrentCampaign,
} from '../../upgrade/index.ts';
import {
  findChangedInputs,
  formatInputList,
  mergeFingerprints,
  relocateFingerprints,
  toFingerprints,
  type InputFingerprints,
} from './campaign-inputs.ts';
import { RangeSet, type Range } from './ranges.ts';
import { CampaignError } from './seeds.ts';
import { emptyTally, mergeTally, type Tally } from './tally.ts';
import { CAMPAIGN_STATE } from './state-kinds.ts';

/** Identifies a campaign, so that it never resumes from another campaign's state file. */
export interface CampaignHeader {
  readonly format: typeof CAMPAIGN_FORMAT;
  readonly splitbrain: string;
  /** A hash of the scenarios and the run plan. */
  readonly digest: string;
  readonly scenarios: readonly string[];
  /** A hash of each of `scenarios`. Null if they are unknown. @internal */
  readonly scenarioDigests: readonly string[] | null;
  readonly seeds: string;
  readonly shard: string | null;
  /** The directory that input paths are relative to. Missing if no inputs are recorded. */
  readonly inputBase?: string;
  /** Some seeds were run by another version. */
  readonly hasUnknownInputs?: true;
}

interface Line {
  readonly ranges: readonly Range[];
  readonly tally: Tally;
  /** The user's files that these seeds were the first to use. */
  readonly inputs: InputFingerprints;
}

/** Minimum time between appends. A crash loses at most this much, plus the runs in progress. */
const FLUSH_MS = 40;
/** The file is compacted after it has grown by this much. */
const COMPACT_BYTES = 1 << 20;

/**
 * A campaign's progress, stored as an append-only log: a header, then lines with ranges of finished
 * seeds and their tally. A killed campaign may leave a partial last line, which is skipped.
 */
export class CampaignState {
  readonly done: RangeSet = new RangeSet();
  readonly tally: Tally = emptyTally();
  readonly inputs: InputFingerprints = {};
  hasUnknownInputs = false;
  readonly #log: OutputLog | null;
  readonly #header: CampaignHeader;
  #pending = makePendingLine();
  #flushAtMs = 0;
  #grownBytes = 0;

  /**
   * If `path` is null, nothing is written. `hashed` is what the header's digests stand for.
   * @throws CampaignError if there is nothing to resume, or the file is from another campaign or
   * other code.
   */
  constructor(
    path: string | null,
    header: CampaignHeader,
    resume: boolean,
    hashed?: Pick<CurrentCampaign, 'documents' | 'plan'>,
  ) {
    this.#log = path === null ? null : new OutputLog(path, CAMPAIGN_STATE);
    this.#header = header;
    if (path === null) return;
    const { digest, scenarioDigests } = header;
    if (resume)
      this.#read(path, hashed && { ...hashed, digest, scenarioDigests: scenarioDigests! });
  }

  /**
   * Creates or compacts the file.
   * @throws OutputError if it cannot be written.
   */
  open(): void {
    if (this.#log !== null) this.#compact(this.#log);
  }

  close(): void {
    this.#log?.close();
  }

  /**
   * Records that the seeds at positions [from, to) are finished.
   * @throws OutputError if the file cannot be written.
   */
  add(from: number, to: number, tally: Tally, inputs: readonly HostInput[] = []): void {
    const { inputBase } = this.#header;
    const fingerprints = inputBase === undefined ? {} : toFingerprints(inputs, inputBase);
    mergeFingerprints(this.inputs, fingerprints);
    this.done.add(from, to);
    mergeTally(this.tally, tally);
    if (this.#log === null) return;
    this.#pending.ranges.add(from, to);
    mergeTally(this.#pending.tally, tally);
    mergeFingerprints(this.#pending.inputs, fingerprints);
    if (performance.now() >= this.#flushAtMs) this.flush();
  }

  flush(): void {
    const { ranges, tally, inputs } = this.#pending;
    if (this.#log === null || ranges.size === 0) return;
    const text = `${JSON.stringify({ ranges: ranges.ranges, tally, inputs } satisfies Line)}\n`;
    this.#pending = makePendingLine();
    this.#log.append(text);
    this.#flushAtMs = performance.now() + FLUSH_MS;
    this.#grownBytes += text.length;
    if (this.#grownBytes >= COMPACT_BYTES) this.#compact(this.#log);
  }

  #compact(log: OutputLog): void {
    const lines: unknown[] = [
      this.hasUnknownInputs ? { ...this.#header, hasUnknownInputs: true } : this.#header,
    ];
    if (this.done.size > 0)
      lines.push({
        ranges: this.done.ranges,
        tally: this.tally,
        inputs: this.inputs,
      } satisfies Line);
    this.#grownBytes = 0;
    log.replace(lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
  }

  #read(path: string, current?: CurrentCampaign): void {
    const { header, lines } = readStateFile(path, current);
    const differing = (['digest', 'seeds', 'shard'] as const).filter(
      (key) => header[key] !== this.#header[key],
    );
    const describe = (key: (typeof differing)[number]): string =>
      key === 'digest'
        ? describeDigestChange(header, this.#header)
        : `${key} ${String(header[key])}, now ${String(this.#header[key])}`;
    if (differing.length > 0)
      throw new CampaignError(
        `${path} belongs to another campaign (${differing.map(describe).join('; ')}). Run without --resume to start over, or use that campaign's options.`,
      );
    this.hasUnknownInputs =
      lines.length > 0 &&
      (header.hasUnknownInputs === true || header.splitbrain !== this.#header.splitbrain);
    this.#readInputs(path, header, lines);
    for (const { ranges, tally } of dropOverlappingLines(lines)) {
      for (const [from, to] of ranges) this.done.add(from, to);
      mergeTally(this.tally, tally);
    }
  }

  #readInputs(path: string, written: CampaignHeader, lines: readonly Line[]): void {
    const base = this.#header.inputBase;
    if (base === undefined || lines.length === 0) return;
    this.hasUnknownInputs ||= written.inputBase === undefined;
    for (const { inputs } of lines)
      mergeFingerprints(this.inputs, relocateFingerprints(inputs, written.inputBase ?? base, base));
    const changes = findChangedInputs(this.inputs, base);
    if (changes.length > 0)
      throw new CampaignError(
        `${path}: cannot resume, because the code has changed since these seeds ran: ${formatInputList(changes)}. ` +
          'Run without --resume to test the current code.',
      );
  }
}

/** Says why two campaigns have different digests. */
function describeDigestChange(before: CampaignHeader, now: CampaignHeader): string {
  const { scenarios, scenarioDigests } = before;
  if (scenarioDigests === null) return 'a scenario or an option has changed';
  if (String(scenarios) !== String(now.scenarios))
    return `scenarios ${String(scenarios)}, now ${String(now.scenarios)}`;
  const changed = now.scenarios.filter(
    (_, index) => scenarioDigests[index] !== now.scenarioDigests?.[index],
  );
  return changed.length === 0
    ? 'the options that choose the runs have changed'
    : `${changed.join(', ')} ${changed.length === 1 ? 'has' : 'have'} changed`;
}

function makePendingLine(): { ranges: RangeSet; tally: Tally; inputs: InputFingerprints } {
  return { ranges: new RangeSet(), tally: emptyTally(), inputs: {} };
}

/** Returns the tally in a state file, or null if the file is missing or invalid. */
export function readTally(path: string): Tally | null {
  // Reading a device could block forever, and it cannot hold a campaign anyway.
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) return null;
  try {
    const tally = emptyTally();
    for (const line of dropOverlappingLines(readStateFile(path).lines))
      mergeTally(tally, line.tally);
    return tally;
  } catch {
    return null;
  }
}

/**
 * Drops lines that overlap earlier ones, which happens if two campaigns wrote the same file. A
 * tally cannot be split, so the other seeds of a dropped line run again.
 */
function dropOverlappingLines(lines: readonly Line[]): Line[] {
  const done = new RangeSet();
  return lines.filter(({ ranges }) => {
    if (ranges.some(([from, to]) => done.overlaps(from, to))) return false;
    for (const [from, to] of ranges) done.add(from, to);
    return true;
  });
}

function readStateFile(
  path: string,
  current?: CurrentCampaign,
): { header: CampaignHeader; lines: Line[] } {
  let text: string;
  try {
    text = readTextFile(path);
  } catch (error) {
    throw new CampaignError(
      `--resume: cannot read ${path}: ${(error as Error).message}. Run without --resume to start over.`,
    );
  }
  const complete = text.split('\n').slice(0, -1);
  const rows = complete.flatMap((line, index): unknown[] => {
    try {
      return [JSON.parse(line)];
    } catch {
      // Only the last line can be torn by a crash. Invalid JSON anywhere else means that the file
      // is damaged.
      if (index === complete.length - 1) return [];
      throw new CampaignError(
        `${path}:${index + 1}: invalid JSON. This is not a splitbrain state file, or it was edited`,
      );
    }
  });
  try {
    const [header, ...lines] = upgradeCampaignState(rows, current) as [CampaignHeader, ...Line[]];
    return { header, lines };
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    throw new CampaignError(`${path}: ${error.message}. Run without --resume to start over`);
  }
}
