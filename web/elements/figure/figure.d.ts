/** Where a figure is. */
export interface FigureState {
  /** The scene that is shown, from 1. */
  scene: number;
  /** How many there are. */
  scenes: number;
  /** What is said in it. */
  text: string;
  /** Whether an acknowledged record was lost on the way to it. */
  lost: boolean;
  /** Which side of the switch is shown, from 0. */
  side: number;
}

export interface HighwaterFigure extends HTMLElement {
  /** Plays on to the next scene, or asks first what the reader expects. A call while it plays ends that at once. */
  next(): Promise<void>;
  /** Shows the scene before. */
  back(): void;
  /** Shows a scene, counted from 1. */
  go(scene: number): void;
  /** Plays another scenario. */
  play(text: string): Promise<void>;
  /** Opens the Share dialog. */
  share(): void;
  /** Nothing until the figure is there. */
  readonly state: FigureState | null;
}

declare global {
  interface HTMLElementTagNameMap {
    "highwater-figure": HighwaterFigure;
  }
  interface HTMLElementEventMap {
    "highwater-scene": CustomEvent<FigureState>;
    "highwater-mistake": CustomEvent<{ title: string; mistakes: string[] }>;
  }
  interface Window {
    highwater: {
      /** Makes figures of the blocks of code in an element that are scenarios. */
      upgrade(root?: ParentNode): void;
    };
  }
}
