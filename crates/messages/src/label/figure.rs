//! The labels of a figure.

macro_rules! figure_labels {
    ($next:ident $($rest:ident)*; $($before:tt)*) => { $next! { $($rest)*; $($before)*

    /// Goes to the next scene.
    FigureNext;
    /// Goes one scene back.
    FigureBack;
    /// Begins again.
    FigureAgain;
    /// Opens what else a figure can do.
    FigureMore;
    /// Opens the page at this moment.
    FigureTakeOver;
    /// The picture as a table.
    FigureTable;
    /// The table as a picture.
    FigurePicture;
    /// Names the switch between two settings.
    FigureSides;
    /// Said of a scene's dot.
    FigureLost;
    /// In place of a figure.
    FigureBroken;
    /// A script that waits for what never comes.
    FigureStuck;

    } };
}
