//! Vector shapes on a canvas of physical size, independent of the output format.

/// A canvas and its shapes. Lengths are whole micrometres from the top-left corner, so that a
/// drawing produces the same file on every machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Drawing {
    width_um: u32,
    height_um: u32,
    shapes: Vec<Shape>,
}

/// A shape, drawn in black. Lengths are in micrometres.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shape {
    /// A filled rectangle.
    Fill {
        /// Distance from the left edge.
        x: u32,
        /// Distance from the top edge.
        y: u32,
        /// Width of the rectangle.
        width: u32,
        /// Height of the rectangle.
        height: u32,
    },
    /// A thin rectangular outline to cut along.
    CutLine {
        /// Distance from the left edge.
        x: u32,
        /// Distance from the top edge.
        y: u32,
        /// Width of the rectangle.
        width: u32,
        /// Height of the rectangle.
        height: u32,
    },
    /// A line of sans-serif text.
    Text {
        /// Distance from the left edge to the start of the text.
        x: u32,
        /// Distance from the top edge to the baseline.
        y: u32,
        /// Font size.
        size: u32,
        /// Whether the text is bold.
        is_bold: bool,
        /// The text, in characters that [`super::is_printable`] accepts.
        text: String,
    },
}

impl Drawing {
    /// Creates an empty canvas.
    #[must_use]
    pub fn new(width_um: u32, height_um: u32) -> Self {
        Self { width_um, height_um, shapes: Vec::new() }
    }

    /// Returns the width in micrometres.
    #[must_use]
    pub fn width_um(&self) -> u32 {
        self.width_um
    }

    /// Returns the height in micrometres.
    #[must_use]
    pub fn height_um(&self) -> u32 {
        self.height_um
    }

    /// Returns the shapes in drawing order.
    #[must_use]
    pub fn shapes(&self) -> &[Shape] {
        &self.shapes
    }

    /// Adds a shape on top of the existing ones.
    pub fn push(&mut self, shape: Shape) {
        self.shapes.push(shape);
    }

    /// Overlays another drawing, with its top-left corner at (`left`, `top`).
    pub(super) fn overlay(&mut self, other: Self, left: u32, top: u32) {
        for mut shape in other.shapes {
            match &mut shape {
                Shape::Fill { x, y, .. }
                | Shape::CutLine { x, y, .. }
                | Shape::Text { x, y, .. } => {
                    *x += left;
                    *y += top;
                }
            }
            self.shapes.push(shape);
        }
    }
}
