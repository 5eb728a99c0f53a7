// Fills the detail beside the list of secrets: loads its content and runs its actions.
#pragma once

#include "console/pages/detail_loader.h"
#include "console/pages/page.h"
#include "console/parts/detail_view.h"
#include "shared/api/discovered_secret.h"
#include "shared/api/secret_details.h"

class QMenu;

namespace sb::console {

class SecretDetail final : public QObject
{
public:
    /// `page` owns the view, and must outlive this.
    SecretDetail(Page &page, const PageContext &context);

    [[nodiscard]] DetailView &view() { return *m_view; }

    /// Null while the detail shows no secret, or several.
    [[nodiscard]] const QUuid &shownId() const { return m_id; }

    /// Shows the selected rows. Without any, the detail hides.
    void show(std::vector<api::DiscoveredSecret> rows);
    /// Shows a secret that a link names, and looks up its keys. It needs no row.
    void showId(const QUuid &id, const QString &name);
    void refresh();
    /// Asks agents for the keys of the secret and its siblings. `show` and `refresh` start no job.
    void lookUpKeys();
    void fillMenu(QMenu &menu);

    void requestNew();
    void changeSeveral(const std::vector<api::DiscoveredSecret> &rows);

private:
    void makeFooter();
    void follow(const QUuid &id);
    void render();
    void renderSeveral();
    [[nodiscard]] Loaded<api::SecretDetails> loadDetails(const QUuid &id);
    void addOpenRequests(DetailContent &content);
    [[nodiscard]] Section keys();
    [[nodiscard]] Section history();
    void offerButtons();
    /// Returns a request for the ticked keys. A change of a secret with one key needs no tick.
    [[nodiscard]] api::AccessRequest preset(api::RequestType type) const;
    /// Opens a form. The inbox shows the request once it is sent.
    void request(const api::AccessRequest &wanted, bool isRotation = false);
    void rotate();
    void requestDelete();
    void undoDelete();
    void undo(const QUuid &requestId);
    void acknowledge();
    void editWatch();

    Page &m_page;
    PageContext m_context;
    DetailView *m_view;
    QPushButton *m_link = nullptr;
    QPushButton *m_edit = nullptr;
    QPushButton *m_delete = nullptr;
    QPushButton *m_undoDelete = nullptr;
    QPushButton *m_read = nullptr;
    QPushButton *m_rotate = nullptr;
    QPushButton *m_change = nullptr;
    QUuid m_id;
    /// From the link that has led here.
    QString m_name;
    std::vector<api::DiscoveredSecret> m_rows;
    /// From the row, until the details have arrived. It has no ID without either.
    api::SecretDetails m_secret;
    QStringList m_ticked;
    bool m_showsAllRequests = false;
    /// After `lookUpKeys`: the secrets whose agents have been asked.
    std::optional<QSet<QUuid>> m_lookedUp;
    /// The keys are read again while an agent is asked, and the requests are not.
    DetailLoader m_details{[this] { render(); }};
    DetailLoader m_requests{[this] { render(); }};
    QTimer m_keysPause;
    client::CallSlot m_undoCall{this};
    client::CallSlot m_acknowledgement{this};
};

} // namespace sb::console
