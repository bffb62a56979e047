// One thread may run the scenarios of several files, and a test file has the environment variables
// of its runner. So `process.env` is switched whenever a file loads or one of its runs begins.

/** Undefined stands for a variable that is not set. */
export type HostVariables = Readonly<Record<string, string | undefined>>;

const bySubject = new Map<string, HostVariables>();
let original: HostVariables = {};

/** Undoes the previous call, and sets these variables. Returns what it has undone. */
export function switchVariables(variables: HostVariables): HostVariables {
  const undone = assign(original);
  original = assign(variables);
  return undone;
}

export function registerVariables(subject: string, variables: HostVariables): void {
  bySubject.set(subject, variables);
}

/** A subject that no file exports, such as that of a nested `simulate()`, keeps the current ones. */
export function switchToSubject(subject: string): void {
  const variables = bySubject.get(subject);
  if (variables !== undefined) switchVariables(variables);
}

function assign(variables: HostVariables): HostVariables {
  const before = Object.fromEntries(
    Object.keys(variables).map((name) => [name, process.env[name]]),
  );
  for (const [name, value] of Object.entries(variables))
    if (value === undefined) Reflect.deleteProperty(process.env, name);
    else process.env[name] = value;
  return before;
}
