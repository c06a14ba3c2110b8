//! Moodle's column "Grade can be changed", whose title and cells are in the teacher's language.

use super::grid::Grid;
use super::{Column, Student};

const YES: &str = "yes ja oui sí sì si sim tak ano áno da igen kyllä jah jā taip evet bai ya có \
                   да так ναι כן نعم بله 是 はい 예";
const NO: &str = "no nein nee nej nei non não nie ne nu nem ei nē hayır ez tidak không \
                  нет не ні όχι לא لا خیر 否 いいえ 아니오 아니요";

pub const UNREAD: &str = "Which grades are locked could not be read from this sheet, so locked ones are filled too. Moodle skips them. To see them here, download the worksheet with Moodle set to English.";

fn is_among(words: &str, cell: &str) -> bool {
    let cell = cell.to_lowercase();
    words.split(' ').any(|word| word == cell)
}

/// For each student, whether the grade is locked, if the sheet tells.
pub fn read(grid: &Grid, columns: &[Column], students: &[Student]) -> Vec<Option<bool>> {
    let is_locked = |student: &Student, field| {
        let cell = grid.cell(student.record, field);
        (is_among(YES, &cell) || is_among(NO, &cell)).then(|| is_among(NO, &cell))
    };

    // The grade's maximum stands between, and so does the state of a marking workflow, if there is one.
    let mut usual = columns.iter().flat_map(|grade| [grade.field + 2, grade.field + 3]);
    let tells = |field: &usize| students.iter().any(|one| is_locked(one, *field).is_some());
    let field = grid.find("Grade can be changed").or_else(|| usual.find(tells));
    students.iter().map(|student| is_locked(student, field?)).collect()
}
