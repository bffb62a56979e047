import type { NodeStart } from './command-plan.ts';

/** Makes the changes to a process that Node.js makes for its flags before it loads any module. */
export function applyFlags(
  { execArgv, values }: NodeStart['flags'],
  process: NodeJS.Process,
): void {
  process.execArgv = [...execArgv];
  if ('--title' in values) process.title = values['--title'];
  if ('--no-deprecation' in values) process.noDeprecation = true;
  if ('--trace-deprecation' in values) process.traceDeprecation = true;
  if ('--no-warnings' in values) Object.assign(process, { noProcessWarnings: true });
  if ('--dns-result-order' in values)
    process
      .getBuiltinModule('dns')
      .setDefaultResultOrder(values['--dns-result-order'] as 'verbatim');
  if ('--enable-source-maps' in values) process.setSourceMapsEnabled(true);
  // No file is written, but the signal no longer ends the process.
  if ('--heapsnapshot-signal' in values)
    process.on(values['--heapsnapshot-signal'], () => undefined);
  if ('--report-on-signal' in values)
    process.on(values['--report-signal'] ?? 'SIGUSR2', () => undefined);
}
