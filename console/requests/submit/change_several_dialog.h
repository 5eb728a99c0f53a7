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
    /// `removedKeys` and `generatedValues` are preselected, and `setSize` selects “Decide
    /// together”.
    client::RequestDraft draft = {};
};

class ChangeSeveralDialog final : public RequestForm
{
    Q_OBJECT

public:
    /// `session` must outlive the dialog. Only the first api::maxAtOnce secrets are included, and
    /// the dialog says so.
    ChangeSeveralDialog(Session &session, std::vector<SecretToChange> secrets,
                        const QString &reason, QWidget *parent = nullptr);

    /// Does nothing while the requests are being sent.
    void reject() override;

Q_SIGNALS:
    /// Emitted after each attempt that created requests, so a retry can emit it again.
    void noticeRaised(const sb::console::Notice &notice);

protected:
    void send() override;
    void showLocks() override;

private:
    struct Entry
    {
        client::RequestDraft draft = {};
        QCheckBox *tick = nullptr;
        KeyValueEditor *values = nullptr;
        QLabel *effect = nullptr;
        Banner *lockNote = nullptr;
        Banner *warnings = nullptr;
        QLabel *result = nullptr;
        client::IdempotencyKey key = {};
        /// Who must approve, and what the reason must say. Empty until the preview has arrived.
        QString rule = {};
        bool isProduction = false;
        bool needsPreview = true;
        bool isCreated = false;

        [[nodiscard]] bool isWanted() const { return tick->isChecked() && !isCreated; }
    };

    /// The values to send in one attempt, indexed like `m_entries`. Skipped entries have no values.
    using Contents = std::vector<RequestContent>;

    void addEntry(const SecretToChange &secret);
    [[nodiscard]] std::vector<client::RequestDraft> wantedSecrets() const;
    void offerTogether();
    /// Updates the effect texts. A rule that several secrets share is shown once, in the note above
    /// the buttons.
    void showEffect();
    void previewNext();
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
};

} // namespace sb::console
