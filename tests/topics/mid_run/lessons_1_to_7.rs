//! Lessons 1 to 7.
