/** The catalog's keys that are bundled with a figure's script, which shows some of them before its module has loaded. */
export const LABEL_KEYS = [
  "FigureNext", "FigureBack", "FigureAgain", "FigureMore", "FigureTakeOver", "FigureTable", "FigurePicture", "FigureSides", "FigureLost", "FigureStuck",
] as const;
