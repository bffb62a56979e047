import type { Locator, Page } from 'playwright-core';

import { waitForRedraw, type Browser, type PageOptions } from './browser.ts';
import type { Reports } from './reports.ts';

/** Exports the playground with the built command line, and returns the path of its page. */
export async function exportPlayground(reports: Reports): Promise<string> {
  const { code, stderr } = await reports.cli(['ui', '--export', 'site']);
  if (code !== 0) throw new Error(stderr);
  return reports.workshop.path('site', 'index.html');
}

/** Uses the playground through its visible controls. */
export class Reader {
  page!: Page;
  errors!: readonly string[];
  requests!: readonly string[];

  static async open(browser: Browser, file: string, options: PageOptions = {}): Promise<Reader> {
    const reader = Object.assign(
      new Reader(),
      await browser.open(file, { width: 1440, height: 900, ...options }),
    );
    await reader.settle();
    return reader;
  }

  /** Waits until the page has finished its run. */
  async settle(): Promise<void> {
    await waitForRedraw(this.page);
    // This checks in every frame. A locator soon checks only twice a second.
    await this.page.waitForFunction(
      () => document.querySelector('#desk[aria-busy=false]') !== null,
      undefined,
      { timeout: 100_000 },
    );
    await waitForRedraw(this.page);
  }

  async follow(hash: string): Promise<void> {
    await this.page.evaluate((target) => (location.hash = target), hash);
    await this.settle();
  }

  async choose(text: string): Promise<void> {
    await this.page.getByRole('link', { name: text }).first().click();
    await this.settle();
  }

  field(label: string): Locator {
    return this.page.locator('#desk').getByLabel(label, { exact: true });
  }

  async press(name: string | RegExp): Promise<void> {
    await this.page.locator('#screen').getByRole('button', { name, exact: true }).click();
    await this.settle();
  }

  async goTo(seconds: number): Promise<void> {
    await this.field('Time in seconds').fill(String(seconds));
    await this.field('Time in seconds').blur();
  }

  async readTime(): Promise<number> {
    return Number(await this.field('Time in seconds').inputValue());
  }

  /** Returns the cards of the picture "Messages". */
  nodes(text: string): Locator {
    return this.page.locator('.stage .node', { hasText: text });
  }

  async send(client: string, operation: string): Promise<void> {
    await this.field('Client').selectOption(client);
    await this.field('Operation').selectOption(operation);
    await this.press('Send');
  }

  read(testId: string): Promise<string> {
    return this.page.getByTestId(testId).innerText();
  }

  readHash(): Promise<string | null> {
    return this.page.getByTestId('verdicts').getAttribute('data-hash');
  }
}
