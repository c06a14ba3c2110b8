//! Writes the site's files: all of them, or those that an edit affects.

use crate::content::Content;
use crate::pages::page::Page;
use crate::pages::report::Repository;
use crate::pages::template::Template;
use crate::pages::{
    answer_key, crawlers, designs, exercises, judge_page, loading, lost, portraits, pseudocode,
    rules, search, stills, teach, workbench,
};
use crate::{bundle, splitter, variable, write};
use faultline::class::Catalog;
use faultline::lessons::path;
use rayon::prelude::*;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// A site that has been written, with all that it was made of.
pub struct Site {
    repo: PathBuf,
    folder: PathBuf,
    content: Content,
    catalog: Catalog,
    template: Template,
    /// By their files.
    pages: BTreeMap<String, Page>,
}

impl Site {
    /// Turns Trunk's output in `folder` into the site. `index` is the text of its `index.html`.
    pub fn write(folder: &Path, index: &str) -> Result<Site, String> {
        let repo = PathBuf::from(variable("TRUNK_SOURCE_DIR").unwrap_or_else(|| ".".to_owned()));
        let address =
            variable("FAULTLINE_SITE").map(|site| format!("{}/", site.trim_end_matches('/')));
        let issues = variable("FAULTLINE_REPOSITORY").map(|url| Repository::parse(&url));
        let issues = issues.transpose()?;
        let only = variable("FAULTLINE_LESSONS").unwrap_or_default();
        let only: Vec<&str> = only.split_whitespace().collect();

        let mut content = Content::default();
        let (program, read) =
            rayon::join(|| splitter::build(folder), || content.read(&repo.join("lessons"), &only));
        read?;
        let mut program = program?;

        let search =
            search::write(content.texts(), &content.views, &content.glossary, &repo, folder)?;
        let index = bundle::join_scripts(index, &repo, folder, &search)?;
        let assets = workbench::assets(&repo, folder)?;
        let mut others = workbench::pages(&repo, &assets, &content)?;
        program.parts.insert(loading::EDITOR.to_owned(), vec![assets.editor]);
        let sheet = exercises::write_sheet(&repo, folder)?;
        program.parts.insert(loading::EXERCISE_SHEET.to_owned(), vec![sheet]);
        let catalog = teach::catalog::of(&content)?;
        others.extend(teach::write(&catalog, &repo, folder, &mut program)?);
        others.push(pseudocode::notation_page());
        others.push(lost::page(address.as_deref(), folder)?);
        answer_key::add(&mut others, &content);

        let template = Template::new(&index, address.as_deref(), issues, program)?;
        let mut site = Site {
            repo,
            folder: folder.to_owned(),
            content,
            catalog,
            template,
            pages: BTreeMap::new(),
        };
        let mut pages = site.write_lessons(&site.slugs())?;
        portraits::write(&pages, &site.repo, folder)?;
        site.write_pages(&others)?;
        pages.extend(others);

        write(&folder.join("robots.txt"), crawlers::robots(address.as_deref()))?;
        if let Some(address) = &address {
            write(&folder.join("sitemap.xml"), crawlers::sitemap(address, &pages))?;
        }
        site.keep(pages);
        Ok(site)
    }

    /// Follows an edit to these files: of lessons, or of the front end, which is compiled by now.
    pub fn update(&mut self, files: &[PathBuf]) -> Result<(), String> {
        let (of_lessons, of_front_end): (Vec<_>, Vec<_>) =
            files.iter().partition(|file| file.starts_with("lessons"));
        if !of_lessons.is_empty() {
            self.update_lessons(&of_lessons)?;
        }
        if !of_front_end.is_empty() {
            self.update_program()?;
        }
        Ok(())
    }

    /// Lets every page name the new program's files. What the pages show before it starts stays.
    fn update_program(&mut self) -> Result<(), String> {
        let program = &mut self.template.program;
        splitter::replace(program, &self.folder)?;
        teach::write(&self.catalog, &self.repo, &self.folder, program)?;
        self.pages.par_iter().try_for_each(|(_, page)| self.write_page(page))
    }

    /// Reads the lessons that these files belong to again, and writes their pages. The search index
    /// and the teacher's catalog stay as they are, since nearly every page names them by hash. So do
    /// the portraits.
    fn update_lessons(&mut self, files: &[&PathBuf]) -> Result<(), String> {
        let slugs = self.slugs();
        let changed: Vec<&str> = files.iter().filter_map(|file| owner(&slugs, file)).collect();
        if changed.is_empty() {
            self.content.read_briefs(&self.repo.join("lessons"))?;
        } else {
            self.content.read(&self.repo.join("lessons"), &changed)?;
        }
        let pages = self.write_lessons(&changed)?;
        self.keep(pages);
        Ok(())
    }

    fn keep(&mut self, pages: Vec<Page>) {
        self.pages.extend(pages.into_iter().map(|page| (page.file.clone(), page)));
    }

    fn slugs(&self) -> Vec<String> {
        self.content.texts().map(|text| text.data.slug.clone()).collect()
    }

    /// Writes the rules and pages of these folders, and the pages that any file in `lessons/` may
    /// change. A mistake is found before the first page is written.
    fn write_lessons(&mut self, slugs: &[impl AsRef<str>]) -> Result<Vec<Page>, String> {
        let mut texts: Vec<_> = self.content.texts().collect();
        texts.retain(|text| slugs.iter().any(|slug| slug.as_ref() == text.data.slug));
        for stop in path::owners() {
            if texts.iter().any(|text| text.data.number == stop.number) {
                rules::write(stop, &self.repo, &self.folder, &mut self.template.program)?;
            }
        }

        let root = self.repo.join("lessons");
        let own = texts.par_iter().map(|text| self.content.pages_of(&root, text));
        let (overviews, own) =
            rayon::join(|| self.content.overviews(), || own.collect::<Result<Vec<_>, _>>());
        let mut pages = overviews?;
        pages.extend(own?.into_iter().flatten());
        pages.extend(designs::pages(&self.content.briefs, &self.repo, &self.folder)?);
        pages.push(judge_page::page(&self.repo)?);
        answer_key::add(&mut pages, &self.content);

        self.write_pages(&pages)?;
        Ok(pages)
    }

    fn write_pages(&self, pages: &[Page]) -> Result<(), String> {
        pages.par_iter().try_for_each(|page| self.write_page(page))
    }

    fn write_page(&self, page: &Page) -> Result<(), String> {
        if let Some(pictures) = &page.stills {
            write(&self.folder.join(page.address()).join(stills::FILE), pictures)?;
        }
        write(&self.folder.join(&page.file), &self.template.fill(page, &self.folder)?)
    }
}

/// The innermost of these folders of `lessons/` that holds a file of the repository.
fn owner<'a>(slugs: &'a [String], file: &Path) -> Option<&'a str> {
    let around = slugs.iter().filter(|slug| file.starts_with(Path::new("lessons").join(slug)));
    around.map(String::as_str).max_by_key(|slug| slug.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_belongs_to_the_innermost_lesson_around_it() {
        let slugs = ["08-election/store", "08-election"].map(String::from);
        let owner = |file| owner(&slugs, Path::new(file));

        assert_eq!(owner("lessons/08-election/store.toml"), Some("08-election"));
        assert_eq!(owner("lessons/08-election/store/lesson.md"), Some("08-election/store"));
        assert_eq!(owner("lessons/judge.md"), None);
    }
}
