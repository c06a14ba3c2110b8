//! What the algorithms count and say after a setting, a clock, or a fault has changed their run.

mod lessons_15_on;
mod lessons_1_to_7;
mod lessons_8_to_14;
