import type { RunData } from '../../report/html/report-data.ts';
import { Axis } from '../layout/axis.ts';
import { computeCausalCone } from '../model/causality.ts';
import { findRepeatedMessages } from '../model/repeated-messages.ts';
import { RunModel } from '../model/run-model.ts';
import { StateHistory } from '../model/states.ts';
import type { ViewState } from './state.ts';

/** A loaded run and the derived data that all views share. Each part is computed once. */
export class OpenRun {
  readonly model: RunModel;
  readonly states: StateHistory;
  #axis: Axis | null = null;
  #repeated: Uint8Array | null = null;
  #cone: { readonly row: number; readonly grades: Uint8Array } | null = null;

  constructor(data: RunData) {
    this.model = new RunModel(data);
    this.states = new StateHistory(this.model);
  }

  axis(mode: ViewState['axis']): Axis {
    const { model } = this;
    const { timeUs, event } = model.data.rows;
    if (this.#axis?.mode !== mode) this.#axis = new Axis(mode, timeUs, event, model.endUs);
    return this.#axis;
  }

  /** For each row, 1 if it sends the same content as the previous message on its link. */
  get repeated(): Uint8Array {
    return (this.#repeated ??= findRepeatedMessages(this.model));
  }

  get hasRepeats(): boolean {
    return this.repeated.includes(1);
  }

  /** Returns the happens-before relation of every row to `row`. */
  cone(row: number): Uint8Array {
    if (this.#cone?.row !== row) this.#cone = { row, grades: computeCausalCone(this.model, row) };
    return this.#cone.grades;
  }
}
