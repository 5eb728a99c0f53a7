// A dialog for requesting new values for several secrets with one reason. Each secret has its own
// keys and values, and gets its own request. The requests can form a set.
#pragma once

#include "console/requests/fields/key_value_editor.h"
#include "console/requests/submit/request_form.h"
#include "console/widgets/notice_bar.h"
#include "shared/api/secret_details.h"

#include <memory>
#include <vector>

#include <QCheckBox>
#include <QPlainTextEdit>
#include <QTimer>

namespace sb::console {

struct SecretToChange
{
    QString name = {};
    /// Identifies the secret. The form asks for the values of `targetKeys`, and lists the other
    /// known keys.
    /// `removedKeys` and `generatedValues` are preselected.
    client::RequestDraft draft = {};
};

class ChangeSeveralDialog final : public RequestForm
{
    Q_OBJECT

public:
    /// `session` must outlive the dialog. Only the first api::maxSetSize secrets are included, and
    /// the dialog says so.
    ChangeSeveralDialog(Session &session, std::vector<SecretToChange> secrets,
                        const QString &reason, QWidget *parent = nullptr);

    /// Selects “Decide together” as soon as the secrets can form a set, unless the user has made a
    /// choice by then.
    void preferSet();

    /// Does nothing while the requests are being sent.
    void reject() override;

Q_SIGNALS:
    /// Emitted after each attempt that created requests, so a retry can emit it again.
    void noticeRaised(const sb::console::Notice &notice);

protected:
    void send() override;
    void showLocks() override;
    void showMemberProblem(std::size_t index, const QString &text) override;

private:
    struct Entry
    {
        client::RequestDraft draft = {};
        QCheckBox *tick = nullptr;
        KeyValueEditor *values = nullptr;
        QLabel *effect = nullptr;
        Banner *lockNote = nullptr;
        Banner *warnings = nullptr;
        Banner *plainNote = nullptr;
        QLabel *result = nullptr;
        client::IdempotencyKey key = {};
        /// Who must approve, and what the reason must say. Empty until the preview has arrived.
        QString rule = {};
        QStringList plainKeys = {};
        bool isProduction = false;
        bool needsPreview = true;
        /// An agent is looking up the secret's keys, so a later preview will know more.
        bool awaitsKeys = false;
        bool isCreated = false;

        [[nodiscard]] bool isWanted() const { return tick->isChecked() && !isCreated; }
    };

    /// The values to send in one attempt, indexed like `m_entries`. Skipped entries have no values.
    using Contents = std::vector<RequestContent>;

    void addEntry(const SecretToChange &secret);
    [[nodiscard]] std::vector<client::RequestDraft> wantedSecrets() const;
    [[nodiscard]] QString whyNotTogether() const;
    /// Updates “Decide together”. Returns why the secrets can't form a set, if that matters.
    QString offerTogether();
    /// Updates the effect texts. A rule that several secrets share is shown once, in the note above
    /// the buttons.
    void showEffect();
    /// Fetches all missing previews with one call.
    void fetchPreviews();
    void showPreview(Entry &entry, const api::RequestPreview &preview);
    /// Returns the entry's values. If it can't be sent, shows the reason at the entry and returns
    /// no values. Adds its secret to `unconfirmed` if the user must confirm it first.
    [[nodiscard]] RequestContent contentOf(const Entry &entry, lock::Secrets &unconfirmed);
    /// Continues once the user has accepted any doubtful values.
    void sendConfirmed();
    void sendAsSet(const Contents &contents);
    void sendFrom(std::size_t at, const Contents &contents, const QString &reason);
    void endAttempt();

    Session &m_session;
    Banner *m_effect;
    std::vector<Entry> m_entries;
    std::vector<api::AccessRequest> m_created;
    client::CallSlot m_preview{this};
    QTimer m_previewPause;
    QTimer m_keysPause;
    /// The indexes of the entries in the set that was last submitted.
    std::vector<std::size_t> m_members;
    bool m_prefersSet = false;
};

} // namespace sb::console
