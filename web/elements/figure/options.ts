/** The attributes of a figure that a block can have as options. */
export const OPTIONS = ["scene", "moment", "side", "settings", "before", "controls", "lang", "theme"] as const;
