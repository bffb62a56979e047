import {
  createViolation,
  type CommitRule,
  type CoreRule,
  type ReportViolation,
} from '../../protocols/index.ts';
import type { DiskArray, Network, NodeHost, NodeId, NodeProgram } from '../../sim/index.ts';
import { fact } from '../../checker/index.ts';
import { QUORUM_COMMITS } from '../model/property-names.ts';
import { formatDuration } from '../spec/units.ts';
import { MAX_HEALTHY_LOSS_PPM } from '../model/scenario.ts';

/**
 * The polling interval for changes of processes, disks and clocks. Link changes are detected at
 * once.
 */
const POLL_INTERVAL_US = 5_000;
const TOTAL_LOSS_PPM = 1_000_000;

/** The live parts of the simulation that the monitor inspects. */
export interface QuorumContext {
  readonly config: unknown;
  readonly servers: readonly NodeId[];
  readonly hosts: readonly NodeHost[];
  readonly network: Network;
  readonly disks: DiskArray;
}

/**
 * Checks liveness during faults. If a quorum of healthy, fully connected servers is undisturbed
 * (every other server is down, paused or partitioned from all of them), it must keep committing.
 * The monitor only reads state, so it does not change the trace hash.
 * @internal
 */
export class QuorumMonitor {
  /** The longest time for which an undisturbed quorum may make no progress. */
  readonly boundUs: number;
  /** The number of times that a quorum was undisturbed for longer than the bound. */
  checkedPeriods = 0;
  readonly #rule: CoreRule;
  readonly #commits: CommitRule;
  readonly #context: QuorumContext;
  readonly #report: ReportViolation;
  #seenChanges = -1;
  #nextPollUs = 0;
  /** The fingerprint of the undisturbed quorum, or an empty string if there is none. */
  #fingerprint = '';
  #undisturbedSinceUs = 0;
  #progressUs = 0;
  #reached = 0;
  #counted = false;

  constructor(
    rule: CoreRule,
    commits: CommitRule,
    boundUs: number,
    context: QuorumContext,
    report: ReportViolation,
  ) {
    this.#rule = rule;
    this.#commits = commits;
    this.boundUs = boundUs;
    this.#context = context;
    this.#report = report;
  }

  /** Call this after every event of the fault phase. */
  onEvent(nowUs: number): void {
    const { changes } = this.#context.network;
    if (changes === this.#seenChanges && nowUs < this.#nextPollUs) return;
    this.#seenChanges = changes;
    this.#nextPollUs = nowUs + POLL_INTERVAL_US;
    this.#poll(nowUs);
  }

  #poll(nowUs: number): void {
    const group = this.#findComponents().find((one) => this.#isUndisturbedQuorum(one)) ?? [];
    const fingerprint = this.#computeFingerprint(group);
    if (fingerprint !== this.#fingerprint) {
      this.#fingerprint = fingerprint;
      this.#undisturbedSinceUs = nowUs;
      this.#progressUs = nowUs;
      this.#counted = false;
    }
    if (group.length > 0) this.#checkProgress(group, nowUs);
  }

  #checkProgress(group: readonly NodeId[], nowUs: number): void {
    const { reached, open } = this.#commits.progress(
      this.#listParticipants(group).map(this.#program),
    );
    if (!open || reached > this.#reached) this.#progressUs = nowUs;
    this.#reached = reached;
    if (!this.#counted && nowUs - this.#undisturbedSinceUs > this.boundUs) {
      this.#counted = true;
      this.checkedPeriods += 1;
    }
    if (nowUs - this.#progressUs <= this.boundUs) return;
    this.#progressUs = nowUs;
    const { hosts } = this.#context;
    const names = group.map((id) => hosts[id]!.name).join(', ');
    this.#report(
      createViolation(
        QUORUM_COMMITS,
        group,
        fact`${names} formed a healthy, connected quorum for ${formatDuration(nowUs - this.#undisturbedSinceUs)}, but committed none of their pending work for more than ${formatDuration(this.boundUs)}.`,
        [fact`all other servers were down, paused or partitioned from this quorum`],
      ),
    );
  }

  readonly #program = (id: NodeId): NodeProgram => this.#context.hosts[id]!.program!;

  #listParticipants(group: readonly NodeId[]): readonly NodeId[] {
    return group.filter((id) => this.#commits.takesPart(this.#program(id)));
  }

  /**
   * Groups the running servers into connected components. A link counts if either direction works.
   */
  #findComponents(): NodeId[][] {
    const groups: NodeId[][] = [];
    for (const id of this.#context.servers) {
      if (this.#context.hosts[id]!.status !== 'up') continue;
      const joined = groups.filter((group) =>
        group.some((other) => !this.#isCut(id, other) || !this.#isCut(other, id)),
      );
      for (const group of joined) groups.splice(groups.indexOf(group), 1);
      groups.push([...joined.flat(), id]);
    }
    return groups;
  }

  #isUndisturbedQuorum(group: readonly NodeId[]): boolean {
    const { config, servers } = this.#context;
    return (
      this.#rule.suffices(config, servers, this.#listParticipants(group)) &&
      group.every((id) => this.#isHealthy(id)) &&
      group.every((from) => group.every((to) => from === to || this.#isLinkHealthy(from, to)))
    );
  }

  #isHealthy(id: NodeId): boolean {
    const { hosts, disks } = this.#context;
    return hosts[id]!.clock.nominal && !disks.isTroubled(id);
  }

  #isCut(from: NodeId, to: NodeId): boolean {
    const link = this.#context.network.link(from, to);
    return link.cuts.length > 0 || link.lossPpm >= TOTAL_LOSS_PPM;
  }

  #isLinkHealthy(from: NodeId, to: NodeId): boolean {
    const link = this.#context.network.link(from, to);
    return !link.hasFault() && link.lossPpm <= MAX_HEALTHY_LOSS_PPM;
  }

  /**
   * Returns a fingerprint that changes whenever a member restarts or a link between members
   * changes.
   */
  #computeFingerprint(group: readonly NodeId[]): string {
    const { hosts, network } = this.#context;
    let changes = 0;
    for (const from of group)
      for (const to of group) if (from !== to) changes += network.link(from, to).changes;
    return group.length === 0
      ? ''
      : `${group.map((id) => `${id}:${hosts[id]!.incarnation}`).join(' ')} ${changes}`;
  }

  /** Describes what was checked, for a run that passed. */
  describe(): string {
    const bound = formatDuration(this.boundUs);
    if (this.checkedPeriods === 0)
      return `no quorum was undisturbed for longer than ${bound}, so no progress was required`;
    return `a quorum was undisturbed for longer than ${bound} ${this.checkedPeriods === 1 ? 'once' : `${this.checkedPeriods} times`}, and kept committing`;
  }
}
