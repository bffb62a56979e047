// Overview: The pictures of the report and the playground. Each folder has a model, which needs
// no DOM and reads the state that the checks read, and a view. `list-pictures.ts` lists them.

import type { ViolationSubject } from '../../protocols/index.ts';
import type { OpenRun } from '../app/open-run.ts';
import type { Flight } from '../model/moment.ts';
import type { PictureEventKind } from './event-kinds.ts';
import type { Cursor } from '../model/cursor.ts';

/** An event that a lesson may stop at. */
export interface PictureEvent {
  readonly kind: PictureEventKind;
  readonly timeUs: number;
  /** One sentence in the reader's language. */
  readonly text: string;
  /** The trace row that it describes. It then replaces the plain description of that row. */
  readonly row?: number | undefined;
  /** Whether the run makes no sense without it. Other events only fill free steps. */
  readonly isEssential?: boolean;
}

/** The input of a picture that is the same for all frames. */
export interface PictureInput {
  readonly run: OpenRun;
  /** The runs that are shown together, including this one. Their pictures use the same scales. */
  readonly runs: readonly OpenRun[];
  /** The displayed names of the metrics and properties that the claim is about. */
  readonly topics: readonly string[];
  /** The entry, lock, transaction or operations to follow. By default, those of the violation. */
  readonly subject?: ViolationSubject | undefined;
}

/** Its time may be after the end of the run. */
export interface Frame extends Cursor {
  /** The times of the lesson's steps, in order. Compared runs share them. */
  readonly stepsUs: readonly number[];
  /** The sentence of the current step is about these nodes. */
  readonly actors: readonly number[];
  readonly widthPx: number;
  readonly heightPx: number;
  readonly selectedNode: number | null;
  readonly select: (node: number, flight?: Flight, row?: number) => void;
  readonly seek: (timeUs: number) => void;
}

/** A series of panels, like Figure 8 of the Raft paper. */
export interface Figure {
  /** The width below which a panel leaves out too much. */
  measurePanelPx(): number;
  /** The events to show if the run has no causal past. */
  listEvents(): PictureEvent[];
  /** Draws the state after the event of a row. */
  drawPanel(row: number, widthPx: number): Element;
  drawLegend(panels: Element): Element;
}

export interface LivePicture {
  readonly kind: 'state' | 'load' | 'history' | 'messages';
  /** The name of its tab, in the reader's language. */
  readonly label: string;
  readonly events: readonly PictureEvent[];
  /** Set if it draws only these nodes. */
  readonly drawn?: readonly number[];
  /** Present if the picture is small enough to show several moments side by side. */
  readonly figure?: Figure;
  /** Only drawing needs a DOM. `host` keeps the content of the previous frame. */
  draw(host: HTMLElement, frame: Frame): void;
}

/** Returns null if the picture does not apply. It is called again when the language changes. */
export type CreateLivePicture = (input: PictureInput) => LivePicture | null;
