/** The result of searching one object. Operation numbers refer to its search task. */
export type SearchResult =
  | {
      readonly outcome: 'linearizable';
      readonly work: number;
      /**
       * The linearization, if a witness was requested. It omits crashed operations that were not
       * needed.
       */
      readonly order: readonly number[] | undefined;
    }
  | {
      readonly outcome: 'violated';
      readonly work: number;
      /**
       * The index of the first completion that no configuration survives. `failedOperation` is its
       * operation.
       */
      readonly failedReturn: number;
      readonly failedOperation: number;
      /** The possible states of the object just before that completion. */
      readonly statesBefore: readonly number[];
    }
  | {
      readonly outcome: 'exhausted';
      readonly work: number;
      readonly resource: 'configurations' | 'bytes';
      /** The number of completions in the longest prefix that was proven linearizable. */
      readonly provenReturns: number;
      readonly open: number;
      readonly crashed: number;
      readonly configurations: number;
    };
