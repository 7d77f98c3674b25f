/** The part of gifenc that is used. The package has no types. */
declare module "gifenc" {
  interface FrameOptions {
    palette: number[][];
    transparent: boolean;
    transparentIndex: number;
    dispose: number;
    /** In milliseconds. */
    delay: number;
  }

  export function GIFEncoder(): {
    writeFrame(indices: Uint8Array, width: number, height: number, options: FrameOptions): void;
    finish(): void;
    bytes(): Uint8Array<ArrayBuffer>;
  };
  export function quantize(rgba: Uint8Array, maxColors: number): number[][];
  export function nearestColorIndex(palette: number[][], rgb: number[]): number;
  export function applyPalette(rgba: Uint8Array, palette: number[][]): Uint8Array;
}
