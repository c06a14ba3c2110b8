//! Lessons 8 to 14.
