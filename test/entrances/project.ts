import { cpSync, mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

import type { ReportData } from '../../src/report/html/report-data.ts';
import { readReport } from '../e2e/read-report.ts';
import { Workshop } from '../e2e/cli.ts';

export function createProject(): Workshop {
  const project = new Workshop();
  cpSync(join(import.meta.dirname, 'project'), project.folder, { recursive: true });
  mkdirSync(project.path('node_modules'));
  symlinkSync(
    join(import.meta.dirname, '../..'),
    project.path('node_modules/splitbrain'),
    'junction',
  );
  return project;
}

/** Returns the data of the page that `report` writes. */
export async function writeReport(workshop: Workshop, ...args: string[]): Promise<ReportData> {
  const { code, stderr } = await workshop.cli(['report', ...args, '-o', 'report.html']);
  if (code !== 0) throw new Error(stderr);
  return readReport(workshop.path('report.html'));
}
