// Overview: Observes the issues of Valibot. Its functions are exports of an ES module, which cannot
// be patched, so its schemas stay unknown.

import type { PackageWatcher } from '../field-recorder.ts';

interface Issue {
  readonly message: string;
  readonly path?: readonly { readonly key: PropertyKey }[];
}

interface Valibot {
  setGlobalMessage(create: (issue: Issue) => string): void;
}

export const watchValibot: PackageWatcher = (recorder) => (file, exports) => {
  if (!/\/valibot\/dist\/index\.[cm]?js$/.test(file)) return;
  (exports as Valibot).setGlobalMessage((issue) => {
    // The enclosing schemas add the path afterwards.
    recorder.addLater(() => {
      recorder.addIssue({ path: issue.path?.map(({ key }) => key) ?? [], message: issue.message });
    });
    return issue.message;
  });
};
