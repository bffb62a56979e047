import { existsSync } from 'node:fs';
import { pathToFileURL } from 'node:url';

import {
  chromium,
  type Browser as Chromium,
  type BrowserContext,
  type BrowserContextOptions,
  type Page,
} from 'playwright-core';

import { injectHooks } from './inject-hooks.mjs';

/** The full browser takes twice as long for each page, because it also draws its own controls. */
const CHROMIUM = process.env['CHROMIUM'] ?? '/usr/bin/chromium-headless-shell';
const FLAGS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  // Pages share a process, and end before V8's top compiler pays off.
  '--process-per-site',
  '--js-flags=--no-turbofan',
];

export interface PageOptions {
  readonly hash?: string;
  readonly width?: number;
  readonly height?: number;
  readonly dark?: boolean;
  readonly reducedMotion?: boolean;
  readonly forcedColors?: boolean;
  readonly scale?: number;
  /** Installs `page.clock`, so that a test can advance time without waiting. */
  readonly clock?: boolean;
  /** Stays on the first screen of a report. By default, its details are shown. */
  readonly firstScreen?: boolean;
  /** A script that runs in the page before it loads. */
  readonly init?: () => void;
}

/** An open page, with its console errors and network requests. */
export interface OpenPage {
  readonly page: Page;
  readonly errors: readonly string[];
  /** The requested URLs, excluding the report file itself. */
  readonly requests: readonly string[];
}

/**
 * A Chromium instance with a temporary profile. It opens reports by their `file:` URL, as a user
 * would.
 */
export class Browser {
  #chromium: Promise<Chromium> | null = null;
  /**
   * Browser contexts, cached by settings. They are slow to create, and reports store no state that
   * could leak between tests.
   */
  readonly #windows = new Map<string, BrowserContext>();

  constructor() {
    if (!existsSync(CHROMIUM))
      throw new Error(
        `${CHROMIUM} is missing: apt-get install chromium-headless-shell, or name one with CHROMIUM=`,
      );
  }

  async open(file: string, options: PageOptions = {}): Promise<OpenPage> {
    const url = pathToFileURL(file).href;
    const { page, errors, requests } = await this.openBlank(url, options);
    await injectHooks(page);
    if (options.clock === true) await page.clock.install();
    if (options.init !== undefined) await page.addInitScript(options.init);
    await page.goto(`${url}${options.hash ?? ''}`);
    await page.waitForFunction(
      () =>
        '__r' in window || '__playground' in window || document.querySelector('.failure') !== null,
    );
    if (options.firstScreen !== true) {
      await page.evaluate('window.__playground || window.__r?.set({ isExpanded: true })');
      await waitForRedraw(page);
    }
    return { page, errors, requests };
  }

  /** Opens an empty page, which records its errors, and its requests that are not below `url`. */
  async openBlank(url: string, options: PageOptions = {}): Promise<OpenPage> {
    const page = await (await this.#windowFor(options)).newPage();
    const errors: string[] = [];
    const requests: string[] = [];
    page.on('pageerror', (error) => errors.push(error.message));
    page.on('console', (message) => {
      if (message.type() === 'error' || message.type() === 'warning') errors.push(message.text());
    });
    page.on('request', (request) => {
      if (!request.url().startsWith(url)) requests.push(request.url());
    });
    return { page, errors, requests };
  }

  async close(): Promise<void> {
    await (await this.#chromium)?.close();
  }

  async #windowFor(options: PageOptions): Promise<BrowserContext> {
    this.#chromium ??= chromium.launch({ executablePath: CHROMIUM, headless: true, args: FLAGS });
    const browser = await this.#chromium;
    const settings: BrowserContextOptions = {
      viewport: { width: options.width ?? 1280, height: options.height ?? 800 },
      colorScheme: options.dark === true ? 'dark' : 'light',
      reducedMotion: options.reducedMotion === true ? 'reduce' : 'no-preference',
      forcedColors: options.forcedColors === true ? 'active' : 'none',
      deviceScaleFactor: options.scale ?? 1,
    };
    // A fake clock applies to a whole context, so such a page needs its own.
    if (options.clock === true) return browser.newContext(settings);
    const key = JSON.stringify(settings);
    const context = this.#windows.get(key) ?? (await browser.newContext(settings));
    this.#windows.set(key, context);
    return context;
  }
}

/** Evaluates an expression on the page's test hooks (`window.__r`). */
export async function callHook<T>(page: Page, expression: string): Promise<T> {
  return page.evaluate<T>(`window.__r.${expression}`);
}

/** Waits for the views to redraw, which happens in the frame after a change. */
export async function waitForRedraw(page: Page): Promise<void> {
  await page.evaluate(
    () =>
      new Promise((resolve) => {
        requestAnimationFrame(() => requestAnimationFrame(resolve));
      }),
  );
}
