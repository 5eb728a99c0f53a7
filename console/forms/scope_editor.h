// Editor for a grant's scope or a policy's selector. It shows a one-line summary until the user
// clicks “Change”, and then a field for each key. An empty field sets no limit.
#pragma once

#include "console/parts/action.h"
#include "console/texts/scope_text.h"
#include "console/widgets/text_block.h"

#include <utility>
#include <vector>

#include <QComboBox>
#include <QFormLayout>
#include <QWidget>

namespace sb::console {

class ScopeEditor : public QWidget
{
    Q_OBJECT

public:
    explicit ScopeEditor(const QStringList &keys, QWidget *parent = nullptr);

    /// Keys of a grant's scope: all selector keys except the request type.
    [[nodiscard]] static QStringList scopeKeys();

    /// Sets the suggestions for a key as pairs of displayed text and value.
    void setChoices(const QString &key, const std::vector<std::pair<QString, QString>> &choices);
    /// Replaces the text that says what happens if the field stays empty.
    void setWhenEmpty(const QString &key, const QString &text);
    void setValue(const api::Scope &bounds);
    [[nodiscard]] api::Scope value() const;
    /// Returns an error message for the first value that isn't among its field's choices, such as a
    /// misspelled project. Returns an empty string if all are valid.
    [[nodiscard]] QString problem() const;

    /// Replaces the summary with the fields. This also happens when the editor is marked with an
    /// error.
    void showFields();
    /// Sets the grey text at the end of the summary.
    void setRemark(const QString &remark);

    /// The “Change” link, which a form may move next to its label.
    [[nodiscard]] QWidget &changeLink() { return *m_change; }

    /// Returns nullptr when there is no field for the key.
    [[nodiscard]] QComboBox *field(const QString &key) const;

Q_SIGNALS:
    void edited();
    void fieldsShown();

protected:
    bool event(QEvent *event) override;

private:
    struct Line
    {
        QString key = {};
        QComboBox *field = nullptr;
    };

    void makeSummary();
    void showSummary();
    void addLine(const QString &key);
    void insertRow(int row, const QString &label, QWidget *field);
    /// Sets the placeholder and accessible description that explain what an empty field means.
    static void explain(QComboBox &field, const QString &whenEmpty);
    void explainMount();
    void explainPrefix();

    QWidget *m_summary = new QWidget(this);
    TextBlock *m_words = new TextBlock(tr("Scope"), m_summary);
    ActionButton *m_change = new ActionButton(m_summary);
    QString m_remark;
    QWidget *m_fields = new QWidget(this);
    QFormLayout *m_form = new QFormLayout(m_fields);
    std::vector<Line> m_lines;
    bool m_isOfGrant = false;
};

} // namespace sb::console
