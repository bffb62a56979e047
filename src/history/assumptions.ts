/**
 * Records the assumptions made to read an incomplete history. They are reported, because the
 * verdict depends on them.
 */
export class Assumptions {
  /**
   * The number of operations recorded without an invocation. If it is not 0, no operation has one.
   */
  startless = 0;

  sentences(): string[] {
    const notes: string[] = [];
    if (this.startless > 0)
      notes.push(
        "The history has no invocations, so each operation is assumed to start at any time after its process's previous one completed.",
      );
    return notes;
  }
}
