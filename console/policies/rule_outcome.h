// The column beside the form of a rule: what it says after saving, what changes, and for which
// secrets.
#pragma once

#include "console/forms/change_preview.h"
#include "console/forms/edit_dialog.h"
#include "console/parts/section_view.h"

namespace sb::console {

class RuleOutcome final : public FormArea
{
public:
    explicit RuleOutcome(QWidget *parent);

    /// `terms` stand in place of the changes while there are none.
    void showRule(const Sentence &rule, const QString &terms,
                  const std::vector<Difference> &changes);
    /// Shows the folders of a dry run. Returns its warnings, which need a note.
    [[nodiscard]] Sentence showPreviewResult(const PreviewResult &result);
    /// Until a dry run shows that the rule decides, its sentence is no promise.
    void showDecision(const std::optional<api::RuleDecision> &decision);

private:
    void showFolders(const api::Effect &effect);
    void showSentences();

    Sentence m_sentence;
    QString m_terms;
    std::vector<Difference> m_differences;
    bool m_isOutranked = false;
    QLabel *m_caption;
    TextBlock *m_rule;
    SectionView *m_changes;
    SectionView *m_folders;
    SectionView *m_decided;
    SectionView *m_kept;
};

} // namespace sb::console
