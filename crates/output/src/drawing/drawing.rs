//! Shapes on a surface of physical size, before they become a file.

/// A surface and what stands on it. Lengths are whole micrometres, counted from the upper left, so
/// that the same drawing is the same file on every machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Drawing {
    width_um: u32,
    height_um: u32,
    shapes: Vec<Shape>,
}

/// One thing drawn, in black; lengths in micrometres.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shape {
    /// A filled rectangle.
    Fill {
        /// From the left.
        x: u32,
        /// From the top.
        y: u32,
        /// Its width.
        width: u32,
        /// Its height.
        height: u32,
    },
    /// A thin line around a rectangle, along which to cut.
    Cut {
        /// From the left.
        x: u32,
        /// From the top.
        y: u32,
        /// Its width.
        width: u32,
        /// Its height.
        height: u32,
    },
    /// A line of text without serifs.
    Text {
        /// Where it begins, from the left.
        x: u32,
        /// Its baseline, from the top.
        y: u32,
        /// The size of the letters.
        size: u32,
        /// Whether it is bold.
        is_bold: bool,
        /// What it says, in characters that [`super::is_printable`] knows.
        text: String,
    },
}

impl Drawing {
    /// An empty surface.
    #[must_use]
    pub fn new(width_um: u32, height_um: u32) -> Self {
        Self { width_um, height_um, shapes: Vec::new() }
    }

    /// Its width.
    #[must_use]
    pub fn width_um(&self) -> u32 {
        self.width_um
    }

    /// Its height.
    #[must_use]
    pub fn height_um(&self) -> u32 {
        self.height_um
    }

    /// What stands on it, in the order in which it is drawn.
    #[must_use]
    pub fn shapes(&self) -> &[Shape] {
        &self.shapes
    }

    /// Draws something over what is there.
    pub fn push(&mut self, shape: Shape) {
        self.shapes.push(shape);
    }

    /// Puts another drawing on this one, its upper left at a place.
    pub(super) fn put(&mut self, other: Self, left: u32, top: u32) {
        for mut shape in other.shapes {
            match &mut shape {
                Shape::Fill { x, y, .. } | Shape::Cut { x, y, .. } | Shape::Text { x, y, .. } => {
                    *x += left;
                    *y += top;
                }
            }
            self.shapes.push(shape);
        }
    }
}
