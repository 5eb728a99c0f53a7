// Form for a test request. Nothing is sent to approvers or agents. The result says which policy
// applies; the list of policies marks it.
#pragma once

#include "console/forms/scope_editor.h"
#include "console/requests/submit/secret_picker.h"
#include "console/widgets/fact_list.h"
#include "console/widgets/text_block.h"
#include "shared/client/rule_api.h"

#include <QBoxLayout>
#include <QPushButton>
#include <QScrollArea>

namespace sb::console {

class PolicySimulator : public QWidget
{
    Q_OBJECT

public:
    explicit PolicySimulator(QWidget *parent = nullptr);

    [[nodiscard]] SecretPicker &secret() { return *m_secret; }

    [[nodiscard]] QComboBox &provider() { return *m_provider; }

    /// Optional fields: KV mount, cluster, project and environment.
    [[nodiscard]] ScopeEditor &place() { return *m_place; }

    void show(const api::Explanation &explanation);
    /// `text` describes the error. The fields that it is about are marked.
    void showRefusal(const client::ApiError &error, const QString &text);

    /// Places everything in one column, with a heading.
    void setNarrow(bool isNarrow);

    /// Returns the displayed result.
    [[nodiscard]] QString verdict() const { return m_verdict->toPlainText(); }

Q_SIGNALS:
    void simulationWanted(const sb::client::RequestDraft &draft);
    /// The form has changed, so that the shown result no longer belongs to it.
    void cleared();

private:
    void ask();
    void fillFrom(const api::DiscoveredSecret &secret);
    void forgetResult();
    void showProblem(const QString &text);
    void scrollToResult();

    QLabel *m_heading;
    /// Both halves of the form, and the button with the result.
    QBoxLayout *m_forms;
    QVBoxLayout *m_left;
    QVBoxLayout *m_outcome;
    SecretPicker *m_secret;
    QComboBox *m_action;
    QComboBox *m_provider;
    ScopeEditor *m_request;
    ScopeEditor *m_place;
    QPushButton *m_ask;
    TextBlock *m_verdict;
    FactList *m_facts;
    QScrollArea *m_area = nullptr;
};

} // namespace sb::console
