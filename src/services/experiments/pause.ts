import { CallLog, type Call, type Simulation } from '../../sim/index.ts';
import { ServiceActivity } from '../activity/service-activity.ts';
import { isDataCall } from './call-relations.ts';

/**
 * Stops an operation after one of its calls, by holding back the response. After a call that has
 * none, such as a message to a queue, the operation's next call is held back.
 */
export class Pause {
  /** The chosen call, once the operation has stopped. */
  call: Call | null = null;
  #release: (() => void) | null = null;
  #isOver = false;

  /** @param isChosen Gets each call of the operation once, when the server has executed it. */
  constructor(
    simulation: Simulation,
    isOwn: (call: Call) => boolean,
    isChosen: (call: Call) => boolean,
    onPaused: () => void,
  ) {
    const { tcp } = ServiceActivity.find(simulation)!;
    let unanswered: Call | null = null;
    CallLog.of(simulation).listen((stage, call) => {
      if (this.#isOver || this.call !== null || !isDataCall(call) || !isOwn(call)) return;
      if (unanswered !== null) {
        if (stage !== 'sent' || call.from !== unanswered.from) return;
        this.call = unanswered;
        this.#release = tcp.machineOf(call.to).findServerEnd(call)?.hold() ?? null;
      } else if (!call.expectsResponse) {
        if (stage === 'sent' && isChosen(call)) unanswered = call;
      } else if (stage === 'answered' && isChosen(call)) {
        this.call = call;
        this.#release = tcp.machineOf(call.from).findClientEnd(call)?.hold() ?? null;
      }
      if (this.#release !== null) onPaused();
    });
  }

  end(): void {
    this.#isOver = true;
    this.#release?.();
    this.#release = null;
  }
}
