// Draws a picture without a browser, and returns what it says.

import { vi } from 'vitest';

import type { Frame, LivePicture } from '../../../src/page/pictures/live-picture.ts';

/** The average width of a character at 12 px. */
const CHARACTER_PX = 6;

/** The part of an element that the pictures use. */
class FakeElement {
  readonly tag: string;
  readonly dataset: Record<string, string> = {};
  readonly style = { setProperty() {} };
  readonly classList = { add() {}, toggle() {} };
  children: (FakeElement | string)[] = [];

  constructor(tag: string) {
    this.tag = tag;
  }

  append = (...children) => void this.children.push(...children);
  after = this.append;
  remove() {}
  prepend = (...children) => void this.children.unshift(...children);
  replaceChildren = (...children) => void (this.children = children);
  setAttribute = (name, value) => void (name === 'data-node' && (this.dataset['node'] = value));
  addEventListener() {}
  querySelector = () => null;
  querySelectorAll = () => [];
  contains = () => false;
  getContext = () => ({ measureText: ({ length }) => ({ width: CHARACTER_PX * length }) });
}

export function stubDocument(): void {
  vi.stubGlobal('document', {
    createElement: (tag) => new FakeElement(tag),
    createElementNS: (_namespace, tag) => new FakeElement(tag),
  });
  vi.stubGlobal('getComputedStyle', () => ({ fontFamily: '' }));
}

/** Lists the visible texts, and the names of the nodes that have a card. Tooltips do not count. */
export function listPictureTexts(picture: LivePicture, frame: Partial<Frame>): string[] {
  const host = new FakeElement('div');
  picture.draw(host, { actors: [], selectedNode: null, heightPx: 480, ...frame });
  const read = (node: FakeElement | string): string[] => {
    if (typeof node === 'string') return [node];
    return node.tag === 'title'
      ? []
      : [node.dataset['node'] ?? [], ...node.children.map(read)].flat();
  };
  return read(host);
}
